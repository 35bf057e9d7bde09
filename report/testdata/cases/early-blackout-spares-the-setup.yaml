# The group's first offsets are on disk before the load begins. Real Kafka skipped nothing in two runs.
name: early-blackout-spares-the-setup
duration: 35s
drain: {quiet: 30s}
boot: {os: 1s}
streams:
  - {name: t, producers: [{count: 1, rate: 20}], consumers: [{start: drain}]}
systems:
  kafka:
    version: "4.4"
    controllers: 1
    broker: {offsets.topic.num.partitions: 3}
    topic: {replication.factor: 3, min.insync.replicas: 2, flush.messages: 1}
    producer: {acks: all}
faults:
  - {at: 10s, duration: 2s, action: power-loss, crash: all, selector: brokers, mode: all}
x-must:
  - {metric: skipped, value: 0}
  - {metric: lost, value: 0}
