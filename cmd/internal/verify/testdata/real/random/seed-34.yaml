name: seed-34
duration: 37s
drain: {quiet: 35s}
streams:
  - {messageSize: 200B, name: t, partitions: 2,
     producers: [{count: 2, rate: 30, route: each}], consumers: [{count: 1, process: 10ms}]}
systems:
  kafka:
    controllers: combined
    coordination: kraft
    version: "4.4"
    broker: {broker.session.timeout.ms: 6000, offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 6000}
    topic: {min.insync.replicas: 2, replication.factor: 3}
    producer: {acks: 1, request.timeout.ms: 10000}
    consumer: {enable.auto.commit: false, heartbeat.interval.ms: 2000, session.timeout.ms: 6000}
faults:
  - {at: 5667ms, duration: 18231ms, action: kill, selector: broker-1}
  - {at: 9648ms, duration: 16371ms, action: pause, selector: broker-3}
