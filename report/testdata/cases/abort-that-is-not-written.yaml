# The transaction commits in the end.
name: abort-that-is-not-written
duration: 110s
systems: {kafka: {version: "3.9", coordination: zookeeper, broker: {transaction.abort.timed.out.transaction.cleanup.interval.ms: 20000}, topic: {min.insync.replicas: 2}, producer: {transactional.id: tx, transaction.timeout.ms: 10000}, consumer: {isolation.level: read_committed}}}
streams: [{name: t0, producers: [{rate: 50}], consumers: [{count: 1}]}]
faults: [{at: 20s, action: disk-stall, selector: broker-3, duration: 55s}]
x-race:
  - {event: failure, text: "tries to abort the transaction"}
x-must:
  - {event: failure, text: "tries to abort the transaction"}
x-must-not:
  - {text: "and aborts it"}
