name: seed-85
duration: 65s
drain: {quiet: 35s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 2,
     producers: [{count: 1, rate: 20, resend: unknown, route: each}], consumers: [{count: 2, process: 0ms}]}
systems:
  kafka:
    controllers: combined
    coordination: kraft
    version: "4.1"
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 6000}
    topic: {min.insync.replicas: 2, replication.factor: 3}
    producer: {acks: 1, request.timeout.ms: 10000}
    consumer: {heartbeat.interval.ms: 2000, session.timeout.ms: 6000}
operations:
  - {at: 3064ms, do: restart, order: [broker-2, broker-3, broker-1], wait: ready, pause: 2304ms}
