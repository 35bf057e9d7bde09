name: seed-100
duration: 37s
drain: {quiet: 35s}
streams:
  - {messageSize: 200B, name: t, partitions: 1,
     producers: [{count: 1, rate: 30, route: each}], consumers: [{count: 1, process: 0ms}]}
systems:
  kafka:
    controller: broker-2
    coordination: zookeeper
    version: "3.9"
    zookeepers: 3
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 6000, zookeeper.session.timeout.ms: 6000}
    topic: {min.insync.replicas: 2, replication.factor: 3}
    producer: {acks: all, request.timeout.ms: 5000}
    consumer: {enable.auto.commit: false, heartbeat.interval.ms: 2000, session.timeout.ms: 10000}
faults:
  - {at: 6511ms, duration: 17262ms, action: stop, selector: broker-1}
  - {at: 12085ms, duration: 10077ms, action: pause, selector: broker-2}
  - {at: 19290ms, duration: 11571ms, action: client-crash, selector: consumer-0}
