name: seed-52
duration: 33s
drain: {quiet: 18s}
streams:
  - {messageSize: 200B, name: t,
     producers: [{count: 1, rate: 30}], consumers: [{count: 1, process: 0ms, start: drain}]}
systems:
  kafka:
    controllers: combined
    coordination: kraft
    version: "4.4"
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 6000}
    topic: {min.insync.replicas: 2, replication.factor: 3}
    producer: {acks: 1, request.timeout.ms: 10000}
    consumer: {heartbeat.interval.ms: 2000, session.timeout.ms: 6000}
faults:
  - {at: 5821ms, duration: 20721ms, action: pause, selector: broker-1}
  - {at: 9928ms, duration: 11635ms, action: pause, selector: broker-3}
