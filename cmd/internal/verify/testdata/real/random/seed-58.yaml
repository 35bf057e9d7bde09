name: seed-58
duration: 35s
drain: {quiet: 35s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 1,
     producers: [{count: 2, rate: 30, route: each}], consumers: [{count: 1, process: 10ms}]}
systems:
  kafka:
    controllers: 3
    coordination: kraft
    version: "4.4"
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 6000}
    topic: {min.insync.replicas: 1, replication.factor: 3}
    producer: {acks: 1, request.timeout.ms: 5000}
    consumer: {heartbeat.interval.ms: 2000, session.timeout.ms: 10000}
faults:
  - {at: 5555ms, duration: 15646ms, action: pause, selector: broker-1}
  - {at: 9508ms, duration: 11696ms, action: kill, selector: controller}
