# Found by: mqsim sweep --random --model rabbitmq --seed 1597
# 5 of 10 faults are left after 200 runs.
# class: violation truncated-by-new-leader
# summary: 37 messages are "truncated-by-new-leader" although no setting allows it (such as p0-280, p0-281, p0-282) after stop of n5 at 17 s for 1 s, stop of n4 at 17 s for 1 s, cpu of n2 at 18 s for 13 s, partition of n3 at 20.321 s for 0.427 s and stop of n1 at 28 s for 1 s.
name: random-rabbitmq-1597
seed: 1597
duration: 32s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 10, consumersPerTopic: 0}
systems:
  rabbitmq:
    version: "3.12"
    nodes: 5
    broker: {cluster_partition_handling: autoheal}
    policy: {ha-mode: all, ha-sync-mode: automatic}
faults:
  - {name: f1, at: 17s, duration: 1s, action: stop, selector: n5, optional: true}
  - {name: f2, at: 17s, duration: 1s, action: stop, selector: n4, optional: true}
  - {name: f3, at: 18s, duration: 13s, action: cpu, selector: replica, factor: 500, optional: true}
  - {name: f4, at: 20321ms, duration: 427ms, action: partition, selector: n3, direction: to, style: reset, optional: true}
  - {name: f5, at: 28s, duration: 1s, action: stop, selector: primary, optional: true}
