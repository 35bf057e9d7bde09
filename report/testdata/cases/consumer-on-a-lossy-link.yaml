# Packet loss keeps one consumer from its share.
name: consumer-on-a-lossy-link
duration: 100s
systems:
  rabbitmq: {version: "4.1"}
streams:
  - {name: orders, partitions: 1, queue: {x-queue-type: quorum}, producers: [{rate: 60}], consumers: [{count: 2, prefetch: 50, process: 20ms, heartbeat: 5s}]}
faults:
  - {at: 15s, duration: 50s, action: loss, between: [consumer-0, brokers], percent: 50%}
x-view: result
x-must:
  - {side: read, rule: backlog.impaired-member, host: consumer-0}
