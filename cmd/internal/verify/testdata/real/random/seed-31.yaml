name: seed-31
duration: 37s
drain: {quiet: 18s}
streams:
  - {messageSize: 1KiB, name: t,
     producers: [{count: 1, rate: 30, resend: unknown}], consumers: [{count: 1, process: 0ms, start: drain}]}
systems:
  kafka:
    controllers: 1
    coordination: kraft
    version: "4.1"
    broker: {broker.session.timeout.ms: 6000, offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 6000}
    topic: {min.insync.replicas: 2, replication.factor: 3}
    producer: {acks: 1, request.timeout.ms: 10000}
    consumer: {enable.auto.commit: false, heartbeat.interval.ms: 2000, session.timeout.ms: 6000}
faults:
  - {at: 6203ms, duration: 21270ms, action: partition, selector: broker-1}
  - {at: 13213ms, duration: 17108ms, action: pause, selector: broker-3}
