# The cluster ends as two clusters. A shorter net_ticktime makes that happen sooner, so it is advised only with quorum queues.
name: split-brain-stays
duration: 130s
workload: {producersPerTopic: 3, consumersPerTopic: 3, producerRate: 21}
systems:
  rabbitmq: {version: "3.13", policy: {ha-mode: all}}
faults:
  - {at: 10s, duration: 90s, action: partition, selector: n3}
x-fix: true
x-view: report
x-golden: true
x-must:
  # The producer on n3 is down for as long as its node pauses, so the fix is one for the split cluster and not for the downtime.
  - {fix: problems, setting: broker.cluster_partition_handling=pause_minority, after: 0}
  - {text: "quorum queues + 3 more"}
