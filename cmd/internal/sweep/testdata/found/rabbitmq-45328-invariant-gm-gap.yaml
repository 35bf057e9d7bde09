# Found by: mqsim sweep --random --model rabbitmq --seed 45328; 6 of 10 faults are left after 200 runs.
# class: invariant gm-gap
# story: invariant gm-gap (gm-gap: t0-0 at n1: a broadcast was skipped) after bandwidth of n1 at 7 s for 24 s, then stop of n5 at 10 s for 1 s, then stop of n5 at 15.1 s for 0.7 s, then stop of n1 at 15.194 s for 0.266 s, then bandwidth of n3 at 15.897 s for 7.078 s, then stop of n2 at 21 s for 1 s.
name: random-rabbitmq-45328
seed: 45328
duration: 32s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 40, consumersPerTopic: 1}
systems:
  rabbitmq:
    version: "3.12"
    nodes: 5
    policy: {ha-mode: all}
faults:
  - {name: f1, at: 7s, duration: 24s, action: bandwidth, selector: primary, rate: 2MB, optional: true}
  - {name: f2, at: 10s, duration: 1s, action: stop, selector: n5, optional: true}
  - {name: f3, at: 15100ms, duration: 700ms, action: stop, selector: n5, optional: true}
  - {name: f4, at: 15194ms, duration: 266ms, action: stop, selector: primary, optional: true}
  - {name: f5, at: 15897ms, duration: 7078ms, action: bandwidth, selector: replica, rate: 20KB, optional: true}
  - {name: f6, at: 21s, duration: 1s, action: stop, selector: n2, optional: true}
