# Found by: mqsim sweep --random --model rabbitmq --seed 43225; 2 of 8 faults are left after 200 runs.
# class: violation unreplicated-tail
# story: 7 messages are "unreplicated-tail" and no setting allows it (such as p1-276, p1-277, p1-278) after partition of n2+n3 at 4.239 s for 0.167 s, then kill of n1 at 17 s for 1 s.
# autopsy of p1-276 (unreplicated-tail):
#   4.652678 s  n2  arrived  from producer-1
#   4.652955 s  n3  arrived  from n2
#   4.652976 s  n3  written  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/msg_store_persistent/0.rdq
#   4.655007 s  n3  synced  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/msg_store_persistent/0.rdq
#   4.657559 s  producer-1  acked  by n2
#   45.500304 s  n3  removed  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/msg_store_persistent/0.rdq: consumed
name: random-rabbitmq-43225
seed: 43225
duration: 53s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 4KiB, producersPerTopic: 2, producerRate: 119, consumersPerTopic: 1}
systems:
  rabbitmq:
    version: "3.12"
    nodes: 3
    broker: {cluster_partition_handling: autoheal}
    policy: {ha-mode: exactly, ha-params: 2}
faults:
  - {name: f1, at: 4239ms, duration: 167ms, action: partition, between: [n2, n3], style: reset, optional: true}
  - {name: f2, at: 17s, duration: 1s, action: kill, selector: n1, optional: true}
