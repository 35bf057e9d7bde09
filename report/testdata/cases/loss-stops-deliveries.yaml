# The largest figure of the table belongs to no incident: a deposed leader takes all messages of its partition.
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
  - {text: "delivered nothing for 30"}
