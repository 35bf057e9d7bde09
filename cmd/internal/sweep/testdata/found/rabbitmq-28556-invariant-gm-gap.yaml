# Found by: mqsim sweep --random --model rabbitmq --seed 28556; 3 of 9 faults are left after 200 runs.
# class: invariant gm-gap
# story: invariant gm-gap (gm-gap: t0-2 at n5: a broadcast was skipped) after power-loss of n1 at 9 s for 1 s, then power-loss of n4 at 13 s for 5 s, then stop of n5 at 26 s for 1 s.
name: random-rabbitmq-28556
seed: 28556
duration: 32s
hardware: hdd
workload: {topics: 1, partitionsPerTopic: 3, messageSize: 100B, producersPerTopic: 2, producerRate: 37, consumersPerTopic: 1}
systems:
  rabbitmq:
    version: "3.13"
    nodes: 5
    policy: {ha-mode: all, ha-sync-mode: automatic}
faults:
  - {name: f1, at: 9s, duration: 1s, action: power-loss, selector: primary, optional: true}
  - {name: f2, at: 13s, duration: 5s, action: power-loss, selector: n4, optional: true}
  - {name: f3, at: 26s, duration: 1s, action: stop, selector: n5, optional: true}
