name: seed-73
duration: 31s
drain: {quiet: 35s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 1,
     producers: [{count: 2, rate: 30, route: each}], consumers: [{count: 1, process: 10ms}]}
systems:
  kafka:
    controller: broker-3
    coordination: zookeeper
    version: "3.9"
    zookeepers: 1
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 6000, zookeeper.session.timeout.ms: 6000}
    topic: {min.insync.replicas: 1, replication.factor: 3}
    producer: {acks: all}
    consumer: {enable.auto.commit: false, heartbeat.interval.ms: 2000, session.timeout.ms: 10000}
faults:
  - {at: 6110ms, duration: 18487ms, action: partition, between: [broker-1, producers]}
  - {at: 9269ms, duration: 12630ms, action: client-crash, selector: consumer-0}
