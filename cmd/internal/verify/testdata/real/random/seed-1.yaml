name: seed-1
duration: 33s
drain: {quiet: 35s}
streams:
  - {messageSize: 1KiB, name: t, partitions: 1,
     producers: [{count: 1, rate: 30, resend: unknown, route: each}], consumers: [{count: 1, process: 0ms}]}
systems:
  kafka:
    controller: broker-2
    coordination: zookeeper
    version: "3.9"
    zookeepers: 3
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 6000, zookeeper.session.timeout.ms: 9000}
    topic: {min.insync.replicas: 1, replication.factor: 3}
    producer: {acks: 1, request.timeout.ms: 5000}
    consumer: {heartbeat.interval.ms: 2000, session.timeout.ms: 10000}
faults:
  - {at: 4571ms, duration: 11265ms, action: pause, selector: broker-1}
  - {at: 9455ms, duration: 11838ms, action: partition, between: [consumer-0, brokers]}
  - {at: 10782ms, duration: 15940ms, action: partition, selector: broker-2, clients: majority}
