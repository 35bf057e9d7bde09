name: seed-97
duration: 143s
drain: {quiet: 35s}
streams:
  - {messageSize: 200B, name: t, partitions: 1,
     producers: [{count: 2, rate: 20, route: each}], consumers: [{count: 1, process: 0ms}]}
systems:
  kafka:
    controllers: 3
    coordination: kraft
    version: "3.9"
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 6000}
    topic: {min.insync.replicas: 1, replication.factor: 3}
    producer: {acks: 1}
    consumer: {heartbeat.interval.ms: 2000, session.timeout.ms: 6000}
faults:
  - {at: 55669ms, duration: 13654ms, action: kill, selector: primary}
  - {at: 87448ms, duration: 11706ms, action: kill, selector: primary}
  - {at: 117280ms, duration: 12277ms, action: kill, selector: primary}
