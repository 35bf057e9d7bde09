# Three keys leave three consumers idle.
name: fewer-keys-than-partitions
duration: 120s
systems:
  kafka: {version: "3.6", coordination: kraft, topic: {replication.factor: 3, min.insync.replicas: 2}}
streams: [{name: ev, partitions: 6, producers: [{keys: 3, rate: [{from: 0s, rate: 30}, {from: 20s, rate: 150}, {from: 70s, rate: 30}]}], consumers: [{count: 6, process: 30ms}]}]
x-must:
  - {side: read, rule: backlog.hot-partitions, names: [3, 6]}
