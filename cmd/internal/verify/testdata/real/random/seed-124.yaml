name: seed-124
duration: 33s
drain: {quiet: 18s}
streams:
  - {messageSize: 1KiB, name: t,
     producers: [{count: 1, rate: 20, resend: unknown}], consumers: [{count: 1, process: 0ms, start: drain}]}
systems:
  kafka:
    controllers: combined
    coordination: kraft
    version: "4.4"
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 10000}
    topic: {min.insync.replicas: 2, replication.factor: 3}
    producer: {acks: 1, request.timeout.ms: 10000}
    consumer: {enable.auto.commit: false, heartbeat.interval.ms: 2000, session.timeout.ms: 6000}
faults:
  - {at: 5203ms, duration: 21746ms, action: partition, selector: broker-1}
  - {at: 7358ms, duration: 12750ms, action: pause, selector: broker-3}
