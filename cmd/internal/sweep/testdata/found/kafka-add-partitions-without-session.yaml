# A controller whose session has expired must not report that it added partitions.
name: kafka-add-partitions-without-session
seed: 1637
duration: 19s
drain: {quiet: 320s}
systems:
  kafka:
    version: "2.2.2"
    brokers: 1
    coordination: zookeeper
    zookeepers: 3
    disks: 1
    topic: {replication.factor: 1}
streams:
  - name: t0
    consumers:
      - {}
faults:
  - {name: f1, at: 3006ms, duration: 13423ms, action: partition, selector: zk-1+zk-2+zk-3, optional: true}
operations:
  - {at: 17600ms, do: add-partitions, topic: t0, partitions: 4}
