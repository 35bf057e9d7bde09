# The two lost messages went to different brokers.
name: unconfirmed-sends-to-stopping-brokers
duration: 80s
systems:
  kafka: {version: "0.10", brokers: 5, zookeepers: 1, topic: {replication.factor: 3}, producer: {acks: 0}}
streams:
  - {name: t0, partitions: 3, producers: [{rate: 50}], consumers: [{count: 1}]}
faults: [{at: 20s, action: stop, selector: broker-2+broker-3}]
x-must:
  - {harm: lost, rule: harm.sent-to-stopping}
x-must-not:
  - {rule: harm.under-way}
