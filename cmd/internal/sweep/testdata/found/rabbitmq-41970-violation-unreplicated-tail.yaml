# Found by: mqsim sweep --random --model rabbitmq --seed 41970; 1 of 7 faults are left after 200 runs.
# class: violation unreplicated-tail
# story: 10 messages are "unreplicated-tail" and no setting allows it (such as p0-508, p0-511, p0-514) after partition of n3+n2 at 4 s for 1 s.
# autopsy of p0-508 (unreplicated-tail):
#   4.380709 s  n1  arrived  from producer-0
#   4.380953 s  n3  arrived  from n1
#   4.380974 s  n3  written  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/msg_store_persistent/0.rdq
#   4.383005 s  n3  synced  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/msg_store_persistent/0.rdq
#   4.385503 s  producer-0  acked  by n1
#   35.424069 s  n3  removed  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/msg_store_persistent/0.rdq: consumed
name: random-rabbitmq-41970
seed: 41970
duration: 36s
workload: {topics: 1, partitionsPerTopic: 3, messageSize: 4KiB, producersPerTopic: 1, producerRate: 116, consumersPerTopic: 1}
systems:
  rabbitmq:
    version: "3.12"
    nodes: 3
    broker: {cluster_partition_handling: autoheal}
    policy: {ha-mode: exactly, ha-params: 2}
faults:
  - {name: f1, at: 4s, duration: 1s, action: partition, between: [n3, n2], style: reset, optional: true}
