# The active controller freezes. 11 s later, long after the election, a follower has to leave the ISR.
# Real (Kafka 4.1.0, one run): write downtime 37.5 s, because AlterPartition waits 30 s for the old controller; no loss.
name: measured-stale-controller
duration: 58s
drain: {quiet: 35s}
streams:
  - name: t
    messageSize: 200B
    producers: [{rate: 20}]
    consumers: [{count: 1}]
systems:
  kafka:
    version: "4.1"
    controllers: 3
    broker: {replica.lag.time.max.ms: 6000}
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
faults:
  - {at: 3s, duration: 52s, action: pause, selector: controller}
  - {at: 14s, duration: 41s, action: partition, between: [broker-1, broker-2]}
expect:
  all: [lost == 0, write_outage in 30s..45s]
