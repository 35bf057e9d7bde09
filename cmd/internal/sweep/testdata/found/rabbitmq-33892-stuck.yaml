# Found by: mqsim sweep --random --model rabbitmq --seed 33892; 3 of 8 faults are left after 200 runs.
# class: stuck
# story: stuck (the healed cluster did not converge: n3 does not serve yet) after power-loss of n1 at 18 s for 1 s, then stop of n2 at 36.8 s for 0.2 s, then power-loss of n3 at 40 s for 1 s.
name: random-rabbitmq-33892
seed: 33892
duration: 41s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 10, consumersPerTopic: 1}
systems:
  rabbitmq:
    version: "3.12"
    nodes: 3
    broker: {cluster_partition_handling: autoheal}
faults:
  - {name: f1, at: 18s, duration: 1s, action: power-loss, selector: n1, optional: true}
  - {name: f2, at: 36800ms, duration: 200ms, action: stop, selector: n2, optional: true}
  - {name: f3, at: 40s, duration: 1s, action: power-loss, selector: n3, optional: true}
