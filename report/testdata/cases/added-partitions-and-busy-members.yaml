# Heartbeats do not decide when the group finds new partitions.
name: added-partitions-and-busy-members
duration: 130s
systems:
  kafka: {version: "4.1", topic: {min.insync.replicas: 2}, producer: {metadata.max.age.ms: 10000}, consumer: {metadata.max.age.ms: 45000}}
streams:
  - {name: ev, partitions: 2, producers: [{rate: 100, keys: 50}], consumers: [{count: 2, process: 25ms}, {start: 30s, process: 25ms}]}
operations:
  - {at: 50s, do: add-partitions, topic: ev, partitions: 6}
x-must:
  - {side: read, rule: kafka.added-partitions, setting: consumer.metadata.max.age.ms}
x-must-not:
  - {side: read, rule: wait.critical-path}
