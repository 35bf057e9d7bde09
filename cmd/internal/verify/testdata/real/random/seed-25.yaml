name: seed-25
duration: 51s
drain: {quiet: 18s}
streams:
  - {messageSize: 1KiB, name: t,
     producers: [{count: 1, rate: 30}], consumers: [{count: 1, process: 10ms, start: drain}]}
systems:
  kafka:
    assignment: [[1, 2]]
    controllers: 1
    coordination: kraft
    version: "3.9"
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 10000}
    topic: {min.insync.replicas: 1, replication.factor: 2, unclean.leader.election.enable: true}
    producer: {acks: all}
    consumer: {enable.auto.commit: false, heartbeat.interval.ms: 2000, session.timeout.ms: 10000}
faults:
  - {at: 8789ms, duration: 16870ms, action: pause, selector: broker-2}
  - {at: 24232ms, duration: 12920ms, action: kill, selector: broker-1}
