# Found by: mqsim sweep --random --model rabbitmq --seed 48697; 4 of 9 faults are left after 200 runs.
# class: invariant gm-gap
# story: invariant gm-gap (gm-gap: t0-1 at n3: a broadcast was skipped) after partition of n2+n1 at 27.112 s for 10.109 s, then cpu of n3 at 32 s for 15 s, then delay of n2 at 37 s for 3 s, then kill of n1 at 48 s for 1 s.
name: random-rabbitmq-48697
seed: 48697
duration: 50s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 100B, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  rabbitmq:
    version: "3.12"
    nodes: 3
    broker: {net_ticktime: 10}
    policy: {ha-mode: all}
faults:
  - {name: f1, at: 27112ms, duration: 10109ms, action: partition, between: [n2, n1], optional: true}
  - {name: f2, at: 32s, duration: 15s, action: cpu, selector: n3, factor: 500, optional: true}
  - {name: f3, at: 37s, duration: 3s, action: delay, selector: n2, latency: 453ms, optional: true}
  - {name: f4, at: 48s, duration: 1s, action: kill, selector: primary, optional: true}
