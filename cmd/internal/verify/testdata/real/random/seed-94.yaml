name: seed-94
duration: 72s
drain: {quiet: 35s}
streams:
  - {messageSize: 200B, name: t, partitions: 2,
     producers: [{count: 1, rate: 20, route: each}], consumers: [{count: 2, process: 0ms}]}
systems:
  kafka:
    controllers: 1
    coordination: kraft
    version: "4.4"
    broker: {broker.session.timeout.ms: 6000, offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 10000}
    topic: {min.insync.replicas: 1, replication.factor: 3}
    producer: {acks: all, request.timeout.ms: 5000}
    consumer: {heartbeat.interval.ms: 2000, session.timeout.ms: 6000}
operations:
  - {at: 5684ms, do: restart, order: [broker-2, broker-3, broker-1], wait: ready, pause: 3454ms}
