# Both consumers are equally slow.
name: consumers-of-one-queue-lag-together
duration: 90s
systems:
  rabbitmq: {version: "4.0"}
streams:
  - {name: sms, queue: {x-message-ttl: 10000}, producers: [{rate: [{from: 0s, rate: 20}, {from: 15s, rate: 150}, {from: 40s, rate: 20}]}], consumers: [{count: 2, prefetch: 10, process: 40ms}]}
x-must:
  - {side: read, rule: [backlog.overload, backlog.group-capacity], names: [150, 2, 50]}
x-must-not:
  - {rule: common.slow-consumer}
  - {rule: harm.slower-consumer}
