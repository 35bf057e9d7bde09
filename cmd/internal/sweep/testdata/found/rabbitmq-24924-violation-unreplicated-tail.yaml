# Found by: mqsim sweep --random --model rabbitmq --seed 24924; 3 of 8 faults are left after 200 runs.
# class: violation unreplicated-tail
# story: 1 messages are "unreplicated-tail" and no setting allows it (such as p0-120) after reset of n2 at 12 s for 0.5 s, then power-loss of n3 at 15 s for 1 s, then power-loss of n1 at 20 s for 1 s.
# autopsy of p0-120 (unreplicated-tail):
#   12.083303 s  n1  arrived  from producer-0
#   12.083337 s  n1  written  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/msg_store_persistent/0.rdq
#   12.085678 s  producer-0  acked  by n1
#   20 s  n1  lost-in-power-loss  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/msg_store_persistent/0.rdq
# autopsy of p0-133 (unsynced-page-cache):
#   13.383369 s  n1  arrived  from producer-0
#   13.383403 s  n1  written  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/msg_store_persistent/0.rdq
#   13.383688 s  n3  arrived  from n1
#   13.383691 s  n3  arrived  from n1
#   13.383732 s  n3  written  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/msg_store_persistent/0.rdq
#   13.38395 s  n1  arrived  from n3
#   13.386227 s  producer-0  acked  by n1
#   15 s  n3  lost-in-power-loss  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/msg_store_persistent/0.rdq
#   20 s  n1  lost-in-power-loss  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/msg_store_persistent/0.rdq
#   53.331735 s  n3  removed  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/msg_store_persistent/0.rdq: torn record
# autopsy of p0-121 (stranded):
#   12.183347 s  n1  arrived  from producer-0
#   12.183381 s  n1  written  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/msg_store_persistent/0.rdq
#   12.183609 s  n3  arrived  from n1
#   12.183629 s  n3  arrived  from n1
#   12.183653 s  n3  written  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/msg_store_persistent/0.rdq
#   12.183933 s  n1  arrived  from n3
#   12.188202 s  producer-0  acked  by n1
#   20 s  n1  lost-in-power-loss  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/msg_store_persistent/0.rdq
name: random-rabbitmq-24924
seed: 24924
duration: 22s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 4KiB, producersPerTopic: 1, producerRate: 10, consumersPerTopic: 0}
systems:
  rabbitmq:
    version: "3.13"
    nodes: 3
    policy: {ha-mode: exactly, ha-params: 2}
faults:
  - {name: f1, at: 12s, duration: 500ms, action: reset, selector: replica, optional: true}
  - {name: f2, at: 15s, duration: 1s, action: power-loss, selector: n3, optional: true}
  - {name: f3, at: 20s, duration: 1s, action: power-loss, selector: primary, optional: true}
