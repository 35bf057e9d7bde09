# The unclean leader lacks earlier records of the producer.
name: sequence-gap-aborts-a-transaction
duration: 150s
systems:
  kafka: {version: "3.9", coordination: zookeeper, assignment: [[1, 2]], topic: {replication.factor: 2, unclean.leader.election.enable: true}}
streams:
  - {name: t, partitions: 1, producers: [{rate: 20, transactional.id: tx}], consumers: [{isolation.level: read_committed}]}
faults: [{at: 10s, duration: 40s, action: stop, selector: broker-2}, {at: 45s, duration: 60s, action: power-loss, selector: broker-1}]
x-must:
  - {harm: failed, status: INVALID_TXN_STATE, rule: harm.client-rule}
