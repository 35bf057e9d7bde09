name: seed-28
duration: 30s
drain: {quiet: 35s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 2,
     producers: [{count: 1, rate: 20, resend: unknown, route: each}], consumers: [{count: 1, process: 0ms}]}
systems:
  kafka:
    controller: broker-3
    coordination: zookeeper
    version: "3.9"
    zookeepers: 3
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 6000, zookeeper.session.timeout.ms: 9000}
    topic: {min.insync.replicas: 1, replication.factor: 3}
    producer: {acks: all}
    consumer: {heartbeat.interval.ms: 2000, session.timeout.ms: 6000}
faults:
  - {at: 3195ms, duration: 12906ms, action: kill, selector: broker-2}
  - {at: 7482ms, duration: 14168ms, action: pause, selector: broker-1}
