name: seed-43
duration: 40s
drain: {quiet: 35s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 1,
     producers: [{count: 1, rate: 20, resend: unknown, route: each}], consumers: [{count: 1, process: 10ms}]}
systems:
  kafka:
    controllers: combined
    coordination: kraft
    version: "3.9"
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 10000}
    topic: {min.insync.replicas: 2, replication.factor: 3}
    producer: {acks: all, request.timeout.ms: 10000}
    consumer: {heartbeat.interval.ms: 2000, session.timeout.ms: 6000}
faults:
  - {at: 8055ms, duration: 12643ms, action: partition, selector: broker-3}
  - {at: 13908ms, duration: 19199ms, action: client-crash, selector: consumer-0}
