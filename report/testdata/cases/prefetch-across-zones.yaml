# The latency between zones does explain the lag of a fast consumer that gets one message in each round trip.
name: prefetch-across-zones
duration: 10s
zones: [a, b, c]
network: {betweenZones: {latency: 20ms}}
streams:
  - {name: mail, queue: {x-queue-type: quorum}, producers: [{rate: 40}], consumers: [{count: 1, prefetch: 1, process: 1ms}]}
systems:
  rabbitmq: {version: "4.3"}
x-must:
  - {side: read, rule: common.zone-latency}
  - {side: read, rule: rabbitmq.prefetch-round-trip, setting: consumer.prefetch}
x-must-not:
  - {rule: common.slow-consumer}
