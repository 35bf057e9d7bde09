# A record is compacted away, although one replica has not cleaned its log yet.
name: kafka-replica-compacts-later
seed: 511
duration: 10s
systems:
  kafka:
    version: "2.4"
    brokers: 3
    coordination: zookeeper
    zookeepers: 1
    home: broker-3
    topic: {cleanup.policy: "compact,delete", segment.ms: 2000}
    producer: {acks: all, keys: 50}
streams:
  - name: t1
    producers:
      - {rate: 40}
expect: {all: [lost.compaction > 0]}
