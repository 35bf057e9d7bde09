name: seed-136
duration: 95s
drain: {quiet: 35s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 1,
     producers: [{count: 1, rate: 20, resend: unknown, route: each}], consumers: [{count: 2, process: 0ms, start: 74055ms}]}
systems:
  kafka:
    controller: broker-2
    coordination: zookeeper
    version: "3.9"
    zookeepers: 3
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 6000, zookeeper.session.timeout.ms: 6000}
    topic: {min.insync.replicas: 1, replication.factor: 3}
    producer: {acks: all, request.timeout.ms: 5000}
    consumer: {heartbeat.interval.ms: 2000, session.timeout.ms: 10000}
faults:
  - {at: 58717ms, duration: 2338ms, action: kill, selector: brokers, mode: all}
