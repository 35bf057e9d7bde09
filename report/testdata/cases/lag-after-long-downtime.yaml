# Lag of 20 s is told however long the downtime before it was.
name: lag-after-long-downtime
duration: 150s
systems:
  rabbitmq: {version: "3.12", broker: {cluster_partition_handling: pause_minority}, queue: {x-queue-type: quorum}}
streams:
  - {name: t, partitions: 1, producers: [{rate: 40, at: n1}], consumers: [{count: 2, at: n3, stay: true, prefetch: 16, process: 10ms}]}
faults:
  - {at: 15s, action: partition, selector: n3, duration: 90s}
x-must:
  - {side: read, kind: lagging, rule: backlog.after-downtime, length: 20..30}
