# Partitions with healthy leaders are not read either, because the application waits for the frozen coordinator.
name: blocking-commit
duration: 65s
streams:
  - {name: orders, partitions: 3, producers: [{rate: 5, route: each, request.timeout.ms: 4000}], consumers: [{count: 1, enable.auto.commit: false, sync.commits: true}]}
systems:
  kafka: {version: "4.4", topic: {replication.factor: 3, min.insync.replicas: 2}}
faults: [{at: 5s, duration: 50s, action: pause, selector: group-coordinator(g)}]
x-must:
  - {side: read, rule: kafka.blocking-commit}
