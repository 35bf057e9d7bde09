# Its restart at the end of the load does not excuse the messages that fell due before.
name: producer-down-until-the-load-ends
duration: 130s
systems:
  kafka: {version: "4.1", topic: {replication.factor: 3, min.insync.replicas: 2}}
streams:
  - {name: t0, producers: [{count: 2, rate: 40, transactional.id: snap, transaction-duration-ms: 1000}], consumers: [{isolation.level: read_committed}]}
faults: [{at: 20500ms, action: client-crash, selector: producer-0}]
x-must:
  - {side: write, rule: common.client-down, host: producer-0}
  - {harm: failed, status: unsent, count: 2180..2200}
