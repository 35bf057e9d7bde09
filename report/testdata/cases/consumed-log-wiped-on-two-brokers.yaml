# Each partition goes with the disk of its own broker.
name: consumed-log-wiped-on-two-brokers
duration: 30s
streams: [{name: o, partitions: 2, messageSize: 20KiB, producers: [{rate: [{from: 0s, rate: 20}, {from: 4s, rate: 0}]}], consumers: [{count: 1}]}]
systems:
  kafka: {version: "4.1", brokers: 2, topic: {replication.factor: 1}}
faults:
  - {at: 12s, selector: broker-1, action: wipe, duration: 1s}
  - {at: 20s, selector: broker-2, action: wipe, duration: 1s}
x-view: result
x-must:
  - {harm: discarded, rule: harm.disk-lost, host: broker-1}
  - {harm: discarded, rule: harm.disk-lost, host: broker-2}
