name: seed-40
duration: 34s
drain: {quiet: 18s}
streams:
  - {messageSize: 1KiB, name: t,
     producers: [{count: 2, rate: 30, resend: unknown}], consumers: [{count: 1, process: 0ms, start: drain}]}
systems:
  kafka:
    controllers: combined
    coordination: kraft
    version: "4.4"
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 10000}
    topic: {min.insync.replicas: 1, replication.factor: 3}
    producer: {acks: 1, request.timeout.ms: 5000}
    consumer: {enable.auto.commit: false, heartbeat.interval.ms: 2000, session.timeout.ms: 10000}
faults:
  - {at: 8332ms, duration: 18864ms, action: partition, selector: broker-1}
