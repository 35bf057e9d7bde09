# The new coordinator is ready long before the producer asks it.
name: former-transaction-coordinator-is-frozen
duration: 70s
systems: {kafka: {version: "4.1", topic: {replication.factor: 1}}}
streams: [{name: t0, partitions: 1, producers: [{rate: 20, transactional.id: tx}], consumers: [{count: 1}]}]
faults: [{at: 10s, duration: 25s, action: pause, selector: broker-2},{at: 40s, duration: 25s, action: pause, selector: broker-3}]
x-must:
  - {side: write, rule: kafka.former-transaction-coordinator, setting: producer.request.timeout.ms}
