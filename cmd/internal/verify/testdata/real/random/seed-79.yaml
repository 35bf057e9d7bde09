name: seed-79
duration: 38s
drain: {quiet: 35s}
streams:
  - {messageSize: 200B, name: t, partitions: 1,
     producers: [{count: 1, rate: 20, route: each}], consumers: [{count: 2, process: 10ms}]}
systems:
  kafka:
    controllers: combined
    coordination: kraft
    version: "3.9"
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 6000}
    topic: {min.insync.replicas: 2, replication.factor: 3}
    producer: {acks: all}
    consumer: {enable.auto.commit: false, heartbeat.interval.ms: 2000, session.timeout.ms: 6000}
faults:
  - {at: 3047ms, duration: 9118ms, action: partition, between: [broker-1, producers]}
  - {at: 8117ms, duration: 16482ms, action: kill, selector: broker-3}
