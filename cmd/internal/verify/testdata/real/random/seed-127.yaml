name: seed-127
duration: 148s
drain: {quiet: 35s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 2,
     producers: [{count: 1, rate: 30, route: each}], consumers: [{count: 1, process: 10ms}]}
systems:
  kafka:
    controller: broker-3
    coordination: zookeeper
    version: "3.9"
    zookeepers: 3
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 10000, zookeeper.session.timeout.ms: 9000}
    topic: {min.insync.replicas: 1, replication.factor: 3}
    producer: {acks: 1, request.timeout.ms: 10000}
    consumer: {heartbeat.interval.ms: 2000, session.timeout.ms: 10000}
faults:
  - {at: 58938ms, duration: 12042ms, action: kill, selector: primary}
  - {at: 92786ms, duration: 9638ms, action: kill, selector: primary}
  - {at: 125066ms, duration: 9926ms, action: kill, selector: primary}
