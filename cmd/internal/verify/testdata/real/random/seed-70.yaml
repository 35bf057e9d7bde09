name: seed-70
duration: 65s
drain: {quiet: 35s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 2,
     producers: [{count: 2, rate: 30, route: each}], consumers: [{count: 1, process: 0ms}]}
systems:
  kafka:
    controllers: 3
    coordination: kraft
    version: "4.4"
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 10000}
    topic: {min.insync.replicas: 2, replication.factor: 3}
    producer: {acks: 1}
    consumer: {enable.auto.commit: false, heartbeat.interval.ms: 2000, session.timeout.ms: 6000}
operations:
  - {at: 4508ms, do: restart, order: [broker-2, broker-3, broker-1], wait: ready, pause: 1606ms}
