# Found by: mqsim sweep --random --model rabbitmq --seed 52535; 3 of 10 faults are left after 200 runs.
# class: stuck
# story: stuck (the healed cluster did not converge: n2 does not serve yet) after power-loss of n2 at 7 s for 24 s, then stop of n1 at 37 s for 1 s, then stop of n3 at 53 s for 1 s.
name: random-rabbitmq-52535
seed: 52535
duration: 55s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 10, consumersPerTopic: 1}
systems:
  rabbitmq:
    version: "3.12"
    nodes: 3
    broker: {cluster_partition_handling: autoheal}
    policy: {ha-mode: all}
faults:
  - {name: f1, at: 7s, duration: 24s, action: power-loss, selector: replica, optional: true}
  - {name: f2, at: 37s, duration: 1s, action: stop, selector: primary, optional: true}
  - {name: f3, at: 53s, duration: 1s, action: stop, selector: n3, optional: true}
