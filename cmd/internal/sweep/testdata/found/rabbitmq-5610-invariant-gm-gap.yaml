# Found by: mqsim sweep --random --model rabbitmq --seed 5610
# 4 of 8 faults are left after 200 runs.
# class: invariant gm-gap
# summary: invariant gm-gap (gm-gap: t0-0 at n3: a broadcast was skipped) after stop of n1 at 8.9 s for 20 s, stop of n4 at 35 s for 1 s, loss of n3 at 35.2 s for 9.8 s and partition of n5 at 36.169 s for 2.933 s.
name: random-rabbitmq-5610
seed: 5610
duration: 45s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 11, consumersPerTopic: 1}
systems:
  rabbitmq:
    version: "3.13"
    nodes: 5
    policy: {ha-mode: all}
faults:
  - {name: f1, at: 8900ms, duration: 20s, action: stop, selector: primary, optional: true}
  - {name: f2, at: 35s, duration: 1s, action: stop, selector: replica, optional: true}
  - {name: f3, at: 35200ms, duration: 9800ms, action: loss, selector: replica, percent: 60, optional: true}
  - {name: f4, at: 36169ms, duration: 2933ms, action: partition, selector: primary, style: reset, optional: true}
