name: seed-22
duration: 31s
drain: {quiet: 35s}
streams:
  - {messageSize: 200B, name: t, partitions: 2,
     producers: [{count: 1, rate: 30, resend: unknown, route: each}], consumers: [{count: 1, process: 0ms}]}
systems:
  kafka:
    controllers: 3
    coordination: kraft
    version: "4.4"
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 10000}
    topic: {min.insync.replicas: 2, replication.factor: 3}
    producer: {acks: all}
    consumer: {enable.auto.commit: false, heartbeat.interval.ms: 2000, session.timeout.ms: 6000}
faults:
  - {at: 5812ms, duration: 12531ms, action: partition, between: [broker-1, producers]}
  - {at: 6843ms, duration: 8347ms, action: pause, selector: broker-2}
  - {at: 14796ms, duration: 9555ms, action: partition, selector: controller, clients: majority}
