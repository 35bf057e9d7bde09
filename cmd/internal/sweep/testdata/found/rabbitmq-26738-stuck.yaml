# Found by: mqsim sweep --random --model rabbitmq --seed 26738; 1 of 10 faults are left after 200 runs.
# class: stuck
# story: stuck (the healed cluster did not converge: t0-1 does not run) after partition of n2+n3 at 46 s for 1 s.
name: random-rabbitmq-26738
seed: 26738
duration: 48s
workload: {topics: 1, partitionsPerTopic: 3, messageSize: 100B, producersPerTopic: 1, producerRate: 10, consumersPerTopic: 1}
systems:
  rabbitmq:
    version: "3.13"
    nodes: 5
    broker: {cluster_partition_handling: autoheal}
faults:
  - {name: f1, at: 46s, duration: 1s, action: partition, between: [n2, n3], style: reset, optional: true}
