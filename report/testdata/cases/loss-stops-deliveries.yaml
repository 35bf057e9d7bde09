# Most of the read downtime belongs to no incident: a deposed leader takes all messages of its partition.
name: loss-stops-deliveries
duration: 60s
systems:
  kafka: {version: "2.4", topic: {replication.factor: 3}, producer: {acks: 1}}
streams:
  - {name: orders, partitions: 3, producers: [{rate: 60}], consumers: [{count: 2}]}
faults:
  - {at: 10s, duration: 30s, action: partition, selector: primary, clients: reach-all}
x-view: report
x-must:
  - {metric: read_downtime, value: 29..32}
  - {text: "the messages that are due are lost or skipped"}
x-must-not:
  - {side: read, kind: down, to: 20..}
