name: seed-64
duration: 42s
drain: {quiet: 35s}
streams:
  - {messageSize: 200B, name: t, partitions: 2,
     producers: [{count: 1, rate: 20, route: each}], consumers: [{count: 1, process: 0ms}]}
systems:
  kafka:
    controller: broker-3
    coordination: zookeeper
    version: "3.9"
    zookeepers: 1
    broker: {offsets.topic.num.partitions: 3, replica.lag.time.max.ms: 6000, zookeeper.session.timeout.ms: 6000}
    topic: {min.insync.replicas: 2, replication.factor: 3}
    producer: {acks: 1, request.timeout.ms: 5000}
    consumer: {heartbeat.interval.ms: 2000, session.timeout.ms: 10000}
faults:
  - {at: 5657ms, duration: 8942ms, action: stop, selector: broker-1}
  - {at: 12018ms, duration: 11191ms, action: client-crash, selector: consumer-0}
  - {at: 18368ms, duration: 17533ms, action: partition, selector: broker-2, clients: majority}
