# Messages wait behind a poison message, and are lost later.
name: poison-before-a-loss
duration: 30s
systems:
  kafka: {version: "3.9", coordination: kraft, topic: {replication.factor: 3, min.insync.replicas: 2}}
streams: [{name: orders, partitions: 1, producers: [{rate: 20}], consumers: [{count: 1}]}, {name: activity, messageSize: 16KiB, partitions: 1, producers: [{rate: 100}], consumers: [{group: act, poison: [p1-500]}]}]
disk: {capacity: 30MB}
drain: {quiet: 20s, limit: 30s}
x-view: result
x-must:
  - {side: read, rule: kafka.poison-message}
  - {side: read, kind: down, open: true, client: act}
