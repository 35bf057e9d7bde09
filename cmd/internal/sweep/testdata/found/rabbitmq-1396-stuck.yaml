# Found by: mqsim sweep --random --model rabbitmq --seed 1396
# class: stuck
# story: stuck (the healed cluster did not converge: t0-0 does not run) after kill of n1 at 4.6 s for 0.5 s, then partition of n2 at 5 s for 1 s, then stop of n3 at 30 s for 1 s, then kill of n4 at 32 s for 1 s, then partition of n5 at 32.109 s for 6.945 s.
name: random-rabbitmq-1396
seed: 1396
duration: 41s
hardware: hdd
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 10, consumersPerTopic: 1}
systems:
  rabbitmq:
    version: "3.12"
    nodes: 5
    broker: {cluster_partition_handling: pause_minority}
    policy: {ha-mode: all, ha-sync-mode: automatic, ha-promote-on-failure: when-synced}
faults:
  - {name: f1, at: 4600ms, duration: 500ms, action: kill, selector: n1, optional: true}
  - {name: f2, at: 5s, duration: 1s, action: partition, selector: primary, style: reset, optional: true}
  - {name: f3, at: 30s, duration: 1s, action: stop, selector: primary, optional: true}
  - {name: f4, at: 32s, duration: 1s, action: kill, selector: n4, optional: true}
  - {name: f5, at: 32109ms, duration: 6945ms, action: partition, selector: n5, style: reset, optional: true}
