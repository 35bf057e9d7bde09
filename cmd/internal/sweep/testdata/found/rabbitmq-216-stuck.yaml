# Found by: mqsim sweep --random --model rabbitmq --seed 216
# class: stuck
# story: stuck (the healed cluster did not converge: t0-0 has 1 of 2 mirrors) after partition of n1 at 37 s for 2 s.
name: random-rabbitmq-216
seed: 216
duration: 40s
hardware: hdd
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 33, consumersPerTopic: 1}
systems:
  rabbitmq:
    version: "3.12"
    nodes: 3
    broker: {cluster_partition_handling: autoheal}
    policy: {ha-mode: all}
faults:
  - {name: f1, at: 37s, duration: 2s, action: partition, selector: n1, style: reset, optional: true}
