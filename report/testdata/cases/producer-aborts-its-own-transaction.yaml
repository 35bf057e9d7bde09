# A send expires, and the coordinator has no part in the abort.
name: producer-aborts-its-own-transaction
duration: 70s
systems: {kafka: {version: "4.1", topic: {replication.factor: 1}}}
streams: [{name: t0, partitions: 3, producers: [{rate: 20, transactional.id: tx, delivery.timeout.ms: 5000, request.timeout.ms: 2000}], consumers: [{count: 1}]}]
faults: [{at: 10s, duration: 30s, action: stop, selector: broker-1}]
x-race:
  - {harm: failed, status: INVALID_TXN_STATE}
x-must:
  - {harm: failed, status: INVALID_TXN_STATE, rule: harm.client-rule}
x-must-not:
  - {text: "had aborted"}
