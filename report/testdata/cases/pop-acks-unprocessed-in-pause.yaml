# The consumer was not too slow.
name: pop-acks-unprocessed-in-pause
duration: 60s
systems:
  rocketmq: {version: "5.3", broker: {defaultMessageRequestMode: POP}, consumer: {clientRebalance: false, popInvisibleTime: 10000}}
streams: [{name: t0, partitions: 3, producers: [{rate: 20}], consumers: [{count: 1}]}]
faults: [{at: 23s, duration: 15s, action: pause, selector: primary}]
x-must:
  - {harm: duplicate, rule: [rocketmq.ack-missed, harm.paused], host: broker-a-0}
