name: seed-49
duration: 45s
drain: {quiet: 35s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 2,
     producers: [{count: 2, rate: 20, route: each}], consumers: [{count: 1, process: 10ms}]}
systems:
  kafka:
    controllers: 3
    coordination: kraft
    version: "4.1"
    broker: {broker.session.timeout.ms: 6000, offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 6000}
    topic: {min.insync.replicas: 2, replication.factor: 3}
    producer: {acks: all}
    consumer: {heartbeat.interval.ms: 2000, session.timeout.ms: 6000}
faults:
  - {at: 8467ms, duration: 12176ms, action: partition, selector: broker-1, clients: majority}
  - {at: 13907ms, duration: 17638ms, action: kill, selector: broker-2}
