# The lock does not expire.
name: lock-ends-with-its-broker
duration: 120s
systems:
  rocketmq: {version: "5.3", mode: controller}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 50, send: sync, maxInFlight: 8}], consumers: [{count: 2, orderly: true}]}
faults: [{at: 15s, duration: 10s, action: client-crash, selector: consumer-0}, {at: 35s, duration: 30s, action: power-loss, selector: primary}]
x-must:
  - {side: read, kind: down, rule: rocketmq.lock-of-stopped-consumer}
  - {side: read, until: "broker-a-0 loses power"}
x-must-not:
  - {rule: rocketmq.lock-of-stopped-consumer, for: 30..}
