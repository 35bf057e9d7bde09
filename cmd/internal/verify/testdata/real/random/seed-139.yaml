name: seed-139
duration: 50s
drain: {quiet: 18s}
streams:
  - {messageSize: 200B, name: t,
     producers: [{count: 2, rate: 30, resend: unknown}], consumers: [{count: 1, process: 10ms, start: drain}]}
systems:
  kafka:
    assignment: [[1, 2]]
    controllers: 1
    coordination: kraft
    version: "4.4"
    broker: {broker.session.timeout.ms: 6000, offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 6000}
    topic: {min.insync.replicas: 1, replication.factor: 2, unclean.leader.election.enable: true}
    producer: {acks: all, request.timeout.ms: 5000}
    consumer: {heartbeat.interval.ms: 2000, session.timeout.ms: 10000}
faults:
  - {at: 8856ms, duration: 17372ms, action: pause, selector: broker-2}
  - {at: 23986ms, duration: 14231ms, action: pause, selector: broker-1}
  - {at: 28610ms, duration: 14927ms, action: pause, selector: broker-3}
