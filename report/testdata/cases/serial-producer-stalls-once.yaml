# A synchronous producer has one stall, with the causes of the sends that it was waiting for.
name: serial-producer-stalls-once
duration: 40s
systems:
  kafka: {version: "3.9", coordination: kraft, topic: {min.insync.replicas: 2}}
streams: [{name: orders, partitions: 4, producers: [{rate: 12, send: sync}], consumers: [{count: 1, start: drain}]}]
faults: [{at: 9s, duration: 20s, action: partition, clients: majority, selector: primary}]
x-race:
  - {side: write, kind: down, length: 30..}
x-must:
  - {side: write, rule: kafka.request-to-former-leader, host: broker-1, setting: producer.request.timeout.ms}
  - {side: write, kind: down, entry: resumed, head-of-line: true, partitions: 4, length: 20..}
x-must-not:
  - {kind: degraded, from: ..29}   # after the partition, TCP backoff can slow the catching up
  - {event: resumed, names: orders-0}
