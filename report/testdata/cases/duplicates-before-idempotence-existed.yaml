# Kafka 0.10 has no setting to blame.
name: duplicates-before-idempotence-existed
duration: 70s
systems: {kafka: {version: "0.10"}}
streams: [{name: t0, partitions: 1, producers: [{rate: 20, acks: all, retries: 5, request.timeout.ms: 2000}], consumers: [{count: 1}]}]
faults: [{at: 10s, duration: 5s, action: pause, selector: broker-2}]
x-must:
  - {harm: duplicate, by: "a version without idempotence", rule: harm.not-guaranteed}
x-must-not:
  - {names: enable.idempotence}
