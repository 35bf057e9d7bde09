# Writes stop first and reads later, so neither side alone has the length of the disruption.
name: outage-in-pieces
duration: 80s
streams: [{name: orders, producers: [{count: 2, rate: 20}], consumers: [{count: 1}]}]
systems:
  kafka: {version: "4.1", topic: {replication.factor: 3, min.insync.replicas: 2}}
  rocketmq: {version: "4.9", slaves: 1}
faults: [{at: 10s, duration: 45s, action: partition, selector: primary}]
