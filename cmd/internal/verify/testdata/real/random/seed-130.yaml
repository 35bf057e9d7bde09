name: seed-130
duration: 60s
drain: {quiet: 35s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 2,
     producers: [{count: 1, rate: 20, resend: unknown, route: each}], consumers: [{count: 1, process: 0ms}]}
systems:
  kafka:
    controllers: combined
    coordination: kraft
    version: "4.4"
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 6000}
    topic: {min.insync.replicas: 1, replication.factor: 3}
    producer: {acks: all}
    consumer: {enable.auto.commit: false, heartbeat.interval.ms: 2000, session.timeout.ms: 6000}
operations:
  - {at: 4066ms, do: restart, order: [broker-2, broker-3, broker-1], wait: ready, pause: 101ms}
