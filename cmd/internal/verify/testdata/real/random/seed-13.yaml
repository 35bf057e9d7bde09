name: seed-13
duration: 34s
drain: {quiet: 35s}
streams:
  - {messageSize: 200B, name: t, partitions: 1,
     producers: [{count: 1, rate: 20, resend: unknown, route: each}], consumers: [{count: 1, process: 0ms}]}
systems:
  kafka:
    controllers: 3
    coordination: kraft
    version: "4.1"
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 6000}
    topic: {min.insync.replicas: 2, replication.factor: 3}
    producer: {acks: all, request.timeout.ms: 5000}
    consumer: {heartbeat.interval.ms: 2000, session.timeout.ms: 6000}
faults:
  - {at: 7553ms, duration: 19552ms, action: pause, selector: broker-1}
  - {at: 10837ms, duration: 11449ms, action: partition, selector: broker-2}
  - {at: 13219ms, duration: 9608ms, action: pause, selector: consumer-0}
