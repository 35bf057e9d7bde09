# Found by: mqsim sweep --random --model rabbitmq --seed 25712; 3 of 10 faults are left after 200 runs.
# class: stuck
# story: stuck (the healed cluster did not converge: t0-1 has a mirror that is not synchronised on n5) after kill of n5 at 9 s for 1 s, then disk-slow of n1 at 9 s for 14 s, then kill of n5 at 29 s for 1 s.
name: random-rabbitmq-25712
seed: 25712
duration: 31s
hardware: hdd
workload: {topics: 1, partitionsPerTopic: 3, messageSize: 100B, producersPerTopic: 1, producerRate: 16, consumersPerTopic: 0}
systems:
  rabbitmq:
    version: "3.12"
    nodes: 5
    broker: {cluster_partition_handling: autoheal}
    policy: {ha-mode: all, ha-sync-mode: automatic}
faults:
  - {name: f1, at: 9s, duration: 1s, action: kill, selector: n5, optional: true}
  - {name: f2, at: 9s, duration: 14s, action: disk-slow, selector: n1, factor: 200, optional: true}
  - {name: f3, at: 29s, duration: 1s, action: kill, selector: n5, optional: true}
