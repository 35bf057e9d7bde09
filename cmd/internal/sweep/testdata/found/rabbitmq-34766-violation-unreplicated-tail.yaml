# Found by: mqsim sweep --random --model rabbitmq --seed 34766; 3 of 10 faults are left after 200 runs.
# class: violation unreplicated-tail
# story: 16 messages are "unreplicated-tail" and no setting allows it (such as p0-2, p0-5, p0-8) after reset of n2 at 4 s for 1 s, then power-loss of n1 at 5 s for 1 s, then power-loss of n3 at 8 s for 1 s.
# autopsy of p0-2 (unreplicated-tail):
#   0.274216 s  n1  arrived  from producer-0
#   0.274497 s  n3  arrived  from n1
#   0.274518 s  n3  written  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/msg_store_persistent/0.rdq
#   0.274802 s  n1  arrived  from n3
#   0.274825 s  n1  written  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/msg_store_persistent/0.rdq
#   0.275075 s  n3  arrived  from n1
#   0.279164 s  producer-0  acked  by n1
#   5 s  n1  lost-in-power-loss  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/msg_store_persistent/0.rdq
#   8 s  n3  lost-in-power-loss  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/msg_store_persistent/0.rdq
#   43.673386 s  n1  removed  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/msg_store_persistent/0.rdq: torn record
# autopsy of p0-3 (unsynced-page-cache):
#   0.374147 s  n1  arrived  from producer-0
#   0.374181 s  n1  written  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/msg_store_persistent/0.rdq
#   0.374423 s  n3  arrived  from n1
#   0.374443 s  n3  arrived  from n1
#   0.374467 s  n3  written  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/msg_store_persistent/0.rdq
#   0.374769 s  n1  arrived  from n3
#   0.377012 s  producer-0  acked  by n1
#   5 s  n1  lost-in-power-loss  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/msg_store_persistent/0.rdq
#   8 s  n3  lost-in-power-loss  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/msg_store_persistent/0.rdq
name: random-rabbitmq-34766
seed: 34766
duration: 10s
workload: {topics: 1, partitionsPerTopic: 3, messageSize: 4KiB, producersPerTopic: 1, producerRate: 10, consumersPerTopic: 0}
systems:
  rabbitmq:
    version: "3.13"
    nodes: 3
    broker: {cluster_partition_handling: autoheal}
    policy: {ha-mode: exactly, ha-params: 2}
faults:
  - {name: f1, at: 4s, duration: 1s, action: reset, selector: n2, optional: true}
  - {name: f2, at: 5s, duration: 1s, action: power-loss, selector: primary, optional: true}
  - {name: f3, at: 8s, duration: 1s, action: power-loss, selector: n3, crash: all, optional: true}
