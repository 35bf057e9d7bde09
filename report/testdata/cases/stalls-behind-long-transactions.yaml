# A complete stop is downtime, however long the configured waits are.
name: stalls-behind-long-transactions
duration: 150s
systems:
  kafka: {version: "3.9", coordination: kraft}
streams:
  - {name: t, partitions: 3, producers: [{count: 2, rate: 40, transactional.id: flink, transaction-duration-ms: 10000}], consumers: [{isolation.level: read_committed}]}
faults: [{at: 25s, duration: 15s, every: 22s, times: 4, action: client-crash, selector: producer-0}]
x-must:
  - {outage: read, length: 15..}
x-must-not:
  - {side: read, kind: lagging}
