# The wait begins in the consumer.
name: popped-faster-than-processed
duration: 120s
systems: {rocketmq: {version: '5.3', broker: {defaultMessageRequestMode: POP}}}
streams: [{name: t, partitions: 4, producers: [{rate: [{from: 0s, rate: 10}, {from: 10s, rate: 0.2}]}], consumers: [{count: 2, process: 1s, clientRebalance: false, popInvisibleTime: 15000}]}]
x-must:
  - {side: read, rule: rocketmq.popped-too-many, setting: consumer.popInvisibleTime}
x-must-not:
  - {rule: rocketmq.revived-await-pop}
