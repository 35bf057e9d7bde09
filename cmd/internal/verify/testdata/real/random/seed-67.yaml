name: seed-67
duration: 34s
drain: {quiet: 18s}
streams:
  - {messageSize: 200B, name: t,
     producers: [{count: 1, rate: 30}], consumers: [{count: 1, process: 0ms, start: drain}]}
systems:
  kafka:
    controllers: combined
    coordination: kraft
    version: "4.1"
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 10000}
    topic: {min.insync.replicas: 2, replication.factor: 3}
    producer: {acks: 1, request.timeout.ms: 5000}
    consumer: {enable.auto.commit: false, heartbeat.interval.ms: 2000, session.timeout.ms: 10000}
faults:
  - {at: 6013ms, duration: 21552ms, action: pause, selector: broker-1}
  - {at: 8689ms, duration: 14266ms, action: pause, selector: broker-3}
