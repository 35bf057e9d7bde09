# The consumer is busy with the other partition throughout, but this one is down.
name: partition-down-behind-a-backlog
duration: 40s
systems:
  kafka: {version: "3.9", coordination: kraft, topic: {replication.factor: 1}, consumer: {max.poll.records: 5, max.partition.fetch.bytes: 4096}}
streams:
  - {name: t0, partitions: 2, backlog: {messages: 600}, producers: [{rate: 2, route: each}], consumers: [{process: 100ms}]}
faults: [{at: 5s, action: kill, selector: "leader(t0-1)", duration: 15s}]
x-must:
  - {side: write, rule: kafka.only-replica, setting: topic.replication.factor}
  - {side: read, kind: down, entry: resumed, partition: t0-1, partitions: 1}
