name: seed-88
duration: 93s
drain: {quiet: 35s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 1,
     producers: [{count: 2, rate: 30, route: each}], consumers: [{count: 1, process: 0ms, start: 72651ms}]}
systems:
  kafka:
    controllers: combined
    coordination: kraft
    version: "4.4"
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 6000}
    topic: {min.insync.replicas: 1, replication.factor: 3}
    producer: {acks: all, request.timeout.ms: 5000}
    consumer: {enable.auto.commit: false, heartbeat.interval.ms: 2000, session.timeout.ms: 10000}
faults:
  - {at: 56187ms, duration: 3464ms, action: kill, selector: brokers, mode: all}
