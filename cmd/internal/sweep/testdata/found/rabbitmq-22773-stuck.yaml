# Found by: mqsim sweep --random --model rabbitmq --seed 22773; 6 of 10 faults are left after 200 runs.
# class: stuck
# story: stuck (the healed cluster did not converge: t0-0 does not run) after kill of n1 at 10 s for 0.5 s, then stop of n5 at 18 s for 1 s, then power-loss of n4 at 19 s for 1 s, then kill of n3 at 20 s for 1 s, then stop of n2 at 30 s for 1 s, then stop of n1 at 36 s for 1 s.
name: random-rabbitmq-22773
seed: 22773
duration: 37s
hardware: nvme
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 10, consumersPerTopic: 1}
systems:
  rabbitmq:
    version: "3.12"
    nodes: 5
    broker: {cluster_partition_handling: autoheal}
    policy: {ha-mode: all}
faults:
  - {name: f1, at: 10s, duration: 500ms, action: kill, selector: primary, optional: true}
  - {name: f2, at: 18s, duration: 1s, action: stop, selector: n5, optional: true}
  - {name: f3, at: 19s, duration: 1s, action: power-loss, selector: n4, optional: true}
  - {name: f4, at: 20s, duration: 1s, action: kill, selector: primary, optional: true}
  - {name: f5, at: 30s, duration: 1s, action: stop, selector: n2, optional: true}
  - {name: f6, at: 36s, duration: 1s, action: stop, selector: n1, optional: true}
