name: seed-7
duration: 36s
drain: {quiet: 35s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 2,
     producers: [{count: 2, rate: 20, route: each}], consumers: [{count: 2, process: 0ms}]}
systems:
  kafka:
    controllers: 3
    coordination: kraft
    version: "3.9"
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 6000}
    topic: {min.insync.replicas: 2, replication.factor: 3}
    producer: {acks: 1}
    consumer: {enable.auto.commit: false, heartbeat.interval.ms: 2000, session.timeout.ms: 10000}
faults:
  - {at: 4613ms, duration: 10251ms, action: kill, selector: broker-1}
  - {at: 10671ms, duration: 19007ms, action: pause, selector: controller}
  - {at: 14567ms, duration: 9327ms, action: pause, selector: broker-2}
