name: seed-16
duration: 30s
drain: {quiet: 18s}
streams:
  - {messageSize: 200B, name: t,
     producers: [{count: 1, rate: 20}], consumers: [{count: 1, process: 10ms, start: drain}]}
systems:
  kafka:
    controllers: 3
    coordination: kraft
    version: "4.4"
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 10000}
    topic: {min.insync.replicas: 2, replication.factor: 3}
    producer: {acks: 1}
    consumer: {enable.auto.commit: false, heartbeat.interval.ms: 2000, session.timeout.ms: 6000}
faults:
  - {at: 5661ms, duration: 17382ms, action: partition, selector: broker-1}
