# Found by: mqsim sweep --random --model rabbitmq --seed 766
# 2 of 3 faults are left after 36 runs.
# class: invariant gm-gap
# summary: invariant gm-gap (gm-gap: t0-0 at n2: a broadcast was skipped) after disk-stall of n1 at 30.613 s for 10.16 s and reset of n1 at 40.779 s for 0.11 s.
name: random-rabbitmq-766
seed: 766
duration: 42s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 100B, producersPerTopic: 2, producerRate: 25, consumersPerTopic: 0}
systems:
  rabbitmq:
    version: "3.12"
    nodes: 2
    policy: {ha-mode: all}
faults:
  - {name: f1, at: 30613ms, duration: 10160ms, action: disk-stall, selector: n1, optional: true}
  - {name: f2, at: 40779ms, duration: 110ms, action: reset, selector: primary, optional: true}
