name: seed-10
duration: 35s
drain: {quiet: 18s}
streams:
  - {messageSize: 1KiB, name: t,
     producers: [{count: 1, rate: 30}], consumers: [{count: 1, process: 10ms, start: drain}]}
systems:
  kafka:
    controller: broker-2
    coordination: zookeeper
    version: "3.9"
    zookeepers: 3
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 10000, zookeeper.session.timeout.ms: 9000}
    topic: {min.insync.replicas: 1, replication.factor: 3}
    producer: {acks: 1}
    consumer: {enable.auto.commit: false, heartbeat.interval.ms: 2000, session.timeout.ms: 6000}
faults:
  - {at: 7757ms, duration: 17095ms, action: partition, selector: broker-1}
  - {at: 9621ms, duration: 11744ms, action: kill, selector: broker-2}
