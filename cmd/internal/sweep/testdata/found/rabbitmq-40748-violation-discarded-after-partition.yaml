# Found by: mqsim sweep --random --model rabbitmq --seed 40748; 2 of 6 faults are left after 52 runs.
# class: violation discarded-after-partition
# story: 219 messages are "discarded-after-partition" and no setting allows it (such as p0-141, p0-142, p0-143) after pause of n3 at 14 s for 24 s, then reset of n2 at 36 s for 1 s.
# autopsy of p0-141 (discarded-after-partition):
#   14.108452 s  n1  arrived  from producer-0
#   14.108484 s  n1  written  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/queues/DE9VCDDOJ3DCMODO33L333YRG/journal.jif
#   14.108676 s  n3  arrived  from n1
#   14.10874 s  n2  arrived  from n1
#   14.108784 s  n3  arrived  from n1
#   14.110505 s  n1  synced  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/queues/DE9VCDDOJ3DCMODO33L333YRG/journal.jif
#   25.442212 s  n2  arrived  from n1
#   25.446476 s  n2  written  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/queues/DE9VCDDOJ3DCMODO33L333YRG/journal.jif
#   25.446723 s  n1  arrived  from n2
#   25.448585 s  n2  synced  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/queues/DE9VCDDOJ3DCMODO33L333YRG/journal.jif
#   25.44941 s  producer-0  acked  by n1
#   38.042229 s  n2  removed  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/queues/DE9VCDDOJ3DCMODO33L333YRG/journal.jif: mirror-emptied
#   38.175123 s  n1  removed  msg_stores/vhosts/628WB79CIFDYO9LJI6DKMI09L/queues/DE9VCDDOJ3DCMODO33L333YRG/journal.jif: discarded-after-partition
name: random-rabbitmq-40748
seed: 40748
duration: 39s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 10, consumersPerTopic: 0}
systems:
  rabbitmq:
    version: "3.12"
    nodes: 3
    broker: {cluster_partition_handling: pause_minority, net_ticktime: 10}
    policy: {ha-mode: all}
faults:
  - {name: f1, at: 14s, duration: 24s, action: pause, selector: n3, optional: true}
  - {name: f2, at: 36s, duration: 1s, action: reset, selector: n2, optional: true}
