# A group reads from a replica that has compacted more than its successor, and that a reassignment then deletes.
name: kafka-compacted-replica-reassigned
seed: 47
duration: 43s
drain: {quiet: 320s, limit: 20s}
systems:
  kafka:
    version: "3.6"
    brokers: 2
    coordination: zookeeper
    zookeepers: 3
    broker: {offsets.topic.num.partitions: 1, offsets.topic.replication.factor: 2, transaction.state.log.num.partitions: 2, transaction.state.log.replication.factor: 2, transaction.state.log.min.isr: 2, offsets.retention.minutes: 1, offsets.retention.check.interval.ms: 5000, log.cleaner.backoff.ms: 1000, log.retention.check.interval.ms: 1000}
    topic: {replication.factor: 1, min.insync.replicas: 1, cleanup.policy: compact, min.cleanable.dirty.ratio: 0.1, segment.ms: 1000}
    producer: {acks: all, connections.max.idle.ms: 1000, keys: 50}
    consumer: {connections.max.idle.ms: 10000}
streams:
  - name: t0
    partitions: 1
    messageSize: 1KiB
    producers:
      - {rate: 25, at: broker-2, partitioner.adaptive.partitioning.enable: false}
    consumers:
      - {group: t0-a}
faults:
  - {name: f1, at: 36500ms, duration: 6500ms, action: disk-slow, selector: broker-2, factor: 200, optional: true}
  - {name: f2, at: 5905ms, duration: 20808ms, action: client-crash, selector: consumers, mode: all, optional: true}
operations:
  - {at: 19800ms, do: reassign, partition: t0-0, to: [2], throttle: 5kB}
  - {at: 22700ms, do: reassign, partition: t0-0, to: [2]}
expect: {all: [skipped > 0]}
