name: seed-82
duration: 34s
drain: {quiet: 18s}
streams:
  - {messageSize: 1KiB, name: t,
     producers: [{count: 1, rate: 20}], consumers: [{count: 1, process: 0ms, start: drain}]}
systems:
  kafka:
    controller: broker-3
    coordination: zookeeper
    version: "3.9"
    zookeepers: 1
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 10000, zookeeper.session.timeout.ms: 6000}
    topic: {min.insync.replicas: 2, replication.factor: 3}
    producer: {acks: 1, request.timeout.ms: 10000}
    consumer: {enable.auto.commit: false, heartbeat.interval.ms: 2000, session.timeout.ms: 6000}
faults:
  - {at: 6246ms, duration: 17433ms, action: partition, selector: broker-1}
  - {at: 9237ms, duration: 11172ms, action: kill, selector: broker-3}
