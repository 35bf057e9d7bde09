# Found by: mqsim sweep --random --model rabbitmq --seeds 100969.
# class: stuck
# story: stuck (the healed cluster did not converge: n1 does not see n3) after partition of n2+n3 at 3 s for 1 s, then reset of n1 at 37 s for 1 s, then delay of n3 at 37.9 s for 2.4 s.
name: random-rabbitmq-100969
seed: 100969
duration: 42s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 37, consumersPerTopic: 1}
systems:
  rabbitmq:
    version: "3.12"
    nodes: 3
    broker: {cluster_partition_handling: autoheal}
faults:
  - {name: f1, at: 3s, duration: 1s, action: partition, between: [n2, n3], style: reset, optional: true}
  - {name: f2, at: 37s, duration: 1s, action: reset, selector: n1, optional: true}
  - {name: f3, at: 37900ms, duration: 2400ms, action: delay, selector: n3, latency: 657ms, optional: true}
