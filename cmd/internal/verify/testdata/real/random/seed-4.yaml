name: seed-4
duration: 33s
drain: {quiet: 18s}
streams:
  - {messageSize: 1KiB, name: t,
     producers: [{count: 1, rate: 20}], consumers: [{count: 1, process: 10ms, start: drain}]}
systems:
  kafka:
    controllers: 3
    coordination: kraft
    version: "4.4"
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 6000}
    topic: {min.insync.replicas: 1, replication.factor: 3}
    producer: {acks: 1}
    consumer: {enable.auto.commit: false, heartbeat.interval.ms: 2000, session.timeout.ms: 6000}
faults:
  - {at: 3296ms, duration: 22816ms, action: pause, selector: broker-1}
