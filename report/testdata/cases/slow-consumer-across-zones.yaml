# The latency between zones does not explain the backlog of a consumer that is too slow.
name: slow-consumer-across-zones
duration: 15s
zones: [a, b, c]
network: {betweenZones: {latency: 20ms}}
streams:
  - {name: mail, queue: {x-queue-type: quorum}, producers: [{rate: 30}], consumers: [{count: 1, ack: auto, process: 50ms}]}
systems:
  rabbitmq: {version: "4.3"}
x-must:
  - {side: read, rule: [backlog.overload, backlog.capacity], host: consumer-0, names: [30, 20]}
x-must-not:
  - {rule: common.zone-latency}
