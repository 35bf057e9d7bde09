# The coordinator aborts it.
name: transaction-outlasts-its-timeout
duration: 100s
systems:
  kafka: {version: "3.4", coordination: zookeeper, topic: {replication.factor: 3, min.insync.replicas: 2}}
streams:
  - {name: orders, partitions: 2, producers: [{rate: 40, transactional.id: flink, transaction.timeout.ms: 10000, transaction-duration-ms: 15000}, {rate: 20}], consumers: [{isolation.level: read_committed}]}
x-view: result
x-must:
  - {side: write, rule: kafka.transaction-too-long, setting: producer.transaction.timeout.ms}
