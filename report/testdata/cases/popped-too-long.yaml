name: popped-too-long
duration: 20s
systems:
  rocketmq: {version: "5.3", slaves: 0, broker: {defaultMessageRequestMode: POP}, consumer: {clientRebalance: false, popInvisibleTime: 5000}}
streams: [{name: jobs, producers: [{rate: [{from: 0s, rate: 20}, {from: 10s, rate: 1}]}], consumers: [{count: 2, process: 300ms}]}]
x-must:
  - {harm: duplicate, rule: rocketmq.expired-in-flight, setting: consumer.popInvisibleTime}
x-must-not:
  - {text: "takes over a queue"}
  - {text: "assigned nothing"}
