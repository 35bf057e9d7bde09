name: seed-46
duration: 34s
drain: {quiet: 18s}
streams:
  - {messageSize: 200B, name: t,
     producers: [{count: 1, rate: 30}], consumers: [{count: 1, process: 10ms, start: drain}]}
systems:
  kafka:
    controller: broker-3
    coordination: zookeeper
    version: "3.9"
    zookeepers: 3
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 6000, zookeeper.session.timeout.ms: 9000}
    topic: {min.insync.replicas: 1, replication.factor: 3}
    producer: {acks: 1, request.timeout.ms: 10000}
    consumer: {heartbeat.interval.ms: 2000, session.timeout.ms: 10000}
faults:
  - {at: 8016ms, duration: 19579ms, action: partition, selector: broker-1}
