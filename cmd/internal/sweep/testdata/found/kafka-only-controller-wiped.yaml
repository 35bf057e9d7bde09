# The brokers continue their metadata logs with that of the emptied controller, whose records do not fit what they know.
name: kafka-only-controller-wiped
seed: 810500
duration: 20s
cpu: {memory: 2GiB}
drain: {quiet: 320s, limit: 90s}
zones: [a, b, c]
systems:
  kafka:
    version: "3.6"
    brokers: 3
    coordination: kraft
    controllers: 1
    broker: {offsets.topic.num.partitions: 3, offsets.topic.replication.factor: 3, transaction.state.log.num.partitions: 2, transaction.state.log.replication.factor: 3, transaction.state.log.min.isr: 2}
    topic: {replication.factor: 3, min.insync.replicas: 1, max.message.bytes: 524294}
    producer: {acks: all}
    consumer: {max.partition.fetch.bytes: 2097152, socket.connection.setup.timeout.ms: 5000}
streams:
  - name: t0
    partitions: 3
    messageSize: 1KiB
    producers:
      - {rate: 15, route: each, keys: 5, zone: b}
    consumers:
      - {group: t0-a, auto.offset.reset: earliest, zone: b}
      - {group: t0-b, at: broker-1, stay: true, zone: b}
faults:
  - {name: f1, at: 5989ms, duration: 806ms, action: wipe, selector: controller-1, optional: true}
  - {name: f2, at: 2s, duration: 4302ms, action: kill, selector: zone(a), optional: true}
  - {name: f3, at: 13500ms, duration: 16828ms, action: loss, selector: brokers, mode: all, percent: 30, optional: true}
  - {name: f4, at: 8s, duration: 6619ms, action: kill, selector: group-coordinator(t0-a), optional: true}
