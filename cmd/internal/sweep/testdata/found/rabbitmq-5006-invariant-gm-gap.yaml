# Found by: mqsim sweep --random --model rabbitmq --seed 5006; 2 of 5 faults are left after 200 runs.
# class: invariant gm-gap
# story: invariant gm-gap (gm-gap: t0-2 at n2: a broadcast was skipped) after partition of n2 at 8 s for 0.5 s, then partition of n2+n1 at 8 s for 1 s.
name: random-rabbitmq-5006
seed: 5006
duration: 10s
workload: {topics: 1, partitionsPerTopic: 3, messageSize: 100B, producersPerTopic: 1, producerRate: 10, consumersPerTopic: 1}
systems:
  rabbitmq:
    version: "3.13"
    nodes: 3
    broker: {cluster_partition_handling: pause_minority}
    policy: {ha-mode: all}
faults:
  - {name: f1, at: 8s, duration: 500ms, action: partition, selector: n2, optional: true}
  - {name: f2, at: 8s, duration: 1s, action: partition, between: [n2, n1], style: reset, optional: true}
