# Found by: mqsim sweep --random --model rabbitmq --seed 2971
# class: stuck
# story: stuck (the healed cluster did not converge: t0-0 has 1 of 2 mirrors) after reset of n3 at 51 s for 1 s, then bandwidth of n2 at 51 s for 5 s, then reset of n2 at 51 s for 1 s.
name: random-rabbitmq-2971
seed: 2971
duration: 56s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 10, consumersPerTopic: 1}
systems:
  rabbitmq:
    version: "3.12"
    nodes: 3
    broker: {cluster_partition_handling: pause_minority}
    policy: {ha-mode: all}
faults:
  - {name: f1, at: 51s, duration: 1s, action: reset, selector: n3, optional: true}
  - {name: f2, at: 51s, duration: 5s, action: bandwidth, selector: n2, rate: 20KB, optional: true}
  - {name: f3, at: 51s, duration: 1s, action: reset, selector: n2, optional: true}
