name: seed-133
duration: 61s
drain: {quiet: 18s}
streams:
  - {messageSize: 1KiB, name: t,
     producers: [{count: 2, rate: 20}], consumers: [{count: 1, process: 0ms, start: drain}]}
systems:
  kafka:
    assignment: [[1, 2]]
    controllers: 3
    coordination: kraft
    version: "4.4"
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 6000}
    topic: {min.insync.replicas: 1, replication.factor: 2, unclean.leader.election.enable: true}
    producer: {acks: 1}
    consumer: {enable.auto.commit: false, heartbeat.interval.ms: 2000, session.timeout.ms: 6000}
faults:
  - {at: 4231ms, duration: 17327ms, action: pause, selector: broker-2}
  - {at: 20108ms, duration: 14829ms, action: pause, selector: broker-1}
  - {at: 28651ms, duration: 18924ms, action: stop, selector: controller}
