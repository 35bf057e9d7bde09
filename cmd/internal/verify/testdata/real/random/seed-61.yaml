name: seed-61
duration: 33s
drain: {quiet: 18s}
streams:
  - {messageSize: 200B, name: t,
     producers: [{count: 2, rate: 20}], consumers: [{count: 1, process: 0ms, start: drain}]}
systems:
  kafka:
    controllers: combined
    coordination: kraft
    version: "3.9"
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 6000}
    topic: {min.insync.replicas: 1, replication.factor: 3}
    producer: {acks: 1, request.timeout.ms: 10000}
    consumer: {heartbeat.interval.ms: 2000, session.timeout.ms: 6000}
faults:
  - {at: 6619ms, duration: 17264ms, action: partition, selector: broker-1}
  - {at: 13548ms, duration: 12613ms, action: pause, selector: broker-2}
