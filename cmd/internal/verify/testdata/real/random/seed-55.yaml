name: seed-55
duration: 31s
drain: {quiet: 18s}
streams:
  - {messageSize: 200B, name: t,
     producers: [{count: 2, rate: 20, resend: unknown}], consumers: [{count: 1, process: 10ms, start: drain}]}
systems:
  kafka:
    controller: broker-3
    coordination: zookeeper
    version: "3.9"
    zookeepers: 1
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 6000, zookeeper.session.timeout.ms: 6000}
    topic: {min.insync.replicas: 2, replication.factor: 3}
    producer: {acks: 1, request.timeout.ms: 10000}
    consumer: {heartbeat.interval.ms: 2000, session.timeout.ms: 10000}
faults:
  - {at: 3198ms, duration: 21040ms, action: partition, selector: broker-1}
