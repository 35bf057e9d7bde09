# A partition that loses its leader and one that loses a follower resume at different times.
name: two-partitions-two-causes
duration: 70s
workload: {producerRate: 10, partitionsPerTopic: 2}
systems: {kafka: {version: "3.4", coordination: zookeeper}}
faults: [{at: 10s, duration: 45s, action: kill, selector: zk-1+zk-2}, {at: 25s, duration: 10s, action: kill, selector: broker-1}]
x-must:
  - {side: write, kind: down, entry: resumed, partition: t0-1, partitions: 1, rule: kafka.isr-cannot-shrink}
  - {side: write, kind: down, entry: resumed, partition: t0-0, partitions: 1, rule: kafka.leader-session}
  - {event: in-sync, names: replica.lag.time.max.ms=30000}
