name: seed-37
duration: 39s
drain: {quiet: 35s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 2,
     producers: [{count: 2, rate: 30, resend: unknown, route: each}], consumers: [{count: 1, process: 0ms}]}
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
  - {at: 8553ms, duration: 16715ms, action: partition, selector: broker-2, clients: majority}
  - {at: 13246ms, duration: 11865ms, action: stop, selector: broker-1}
