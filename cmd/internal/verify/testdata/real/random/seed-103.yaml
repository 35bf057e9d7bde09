name: seed-103
duration: 38s
drain: {quiet: 18s}
streams:
  - {messageSize: 200B, name: t,
     producers: [{count: 1, rate: 20}], consumers: [{count: 1, process: 0ms, start: drain}]}
systems:
  kafka:
    controllers: 3
    coordination: kraft
    version: "4.1"
    broker: {broker.session.timeout.ms: 6000, offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 10000}
    topic: {min.insync.replicas: 1, replication.factor: 3}
    producer: {acks: 1, request.timeout.ms: 5000}
    consumer: {enable.auto.commit: false, heartbeat.interval.ms: 2000, session.timeout.ms: 6000}
faults:
  - {at: 8962ms, duration: 22143ms, action: partition, selector: broker-1}
  - {at: 14471ms, duration: 16125ms, action: partition, selector: controller, clients: majority}
