# The new replica joins the ISR and is elected in one change.
name: reassignment-elects-cleanly
duration: 90s
systems:
  kafka: {version: "4.1", brokers: 4, topic: {replication.factor: 3, min.insync.replicas: 2}}
streams: [{name: t0, partitions: 4, producers: [{rate: 50}], consumers: [{count: 2}]}]
faults: [{at: 10s, duration: 50s, action: delay, between: [consumer-0, brokers], latency: 600ms}, ]
operations: [{at: 20s, do: reassign, partition: t0-0, to: [4,2,3]}, {at: 40s, do: reassign, partition: t0-1, to: [1,3,4]}]
x-view: result
x-must:
  - {event: takes-over, host: broker-4, names: t0-0}
x-must-not:
  - {text: "unclean election"}
