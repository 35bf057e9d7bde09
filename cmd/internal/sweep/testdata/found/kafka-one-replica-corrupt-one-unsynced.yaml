# A power loss takes one replica of a message, and corruption the other.
name: kafka-one-replica-corrupt-one-unsynced
seed: 3368
duration: 23s
drain: {quiet: 320s}
systems:
  kafka:
    version: "3.6"
    brokers: 3
    coordination: zookeeper
    zookeepers: 1
    topic: {replication.factor: 2}
    producer: {acks: 0}
streams:
  - name: t0
    producers:
      - {rate: 15}
faults:
  - {name: f1, at: 10s, duration: 500ms, action: power-loss, selector: broker-2, optional: true}
  - {name: f2, at: 11s, action: disk-corrupt, selector: primary, optional: true}
operations:
  - {at: 21200ms, do: reassign, partition: t0-0, to: [2, 3], throttle: 5kB}
expect: {all: [lost > 0]}
