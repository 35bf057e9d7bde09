# No member can read, whatever the state of the group.
name: one-consumer-down-one-cut-off
duration: 140s
systems:
  kafka: {version: "4.1", topic: {replication.factor: 3, min.insync.replicas: 2}}
streams: [{name: t0, partitions: 4, producers: [{rate: 80}], consumers: [{count: 2, group.protocol: consumer, process: 8ms}]}]
faults: [{at: 20s, duration: 70s, action: partition, between: [consumer-0, brokers]}, ]
operations: [{at: 55s, do: restart-client, selector: consumer-1, took: 20s}]
x-must:
  - {side: read, rule: [client.down-and-cut-off, client.cut-off, common.client-down], host: [consumer-1, consumer-0]}
x-must-not:
  - {rule: kafka.assignment-heartbeat, from: ..75}   # consumer-1 is back then
