# min.insync.replicas of the brokers counts for __consumer_offsets, too: no group can commit there.
name: groups-without-offsets
duration: 10s
workload: {topics: 1, partitionsPerTopic: 1, producersPerTopic: 1, producerRate: 50, consumersPerTopic: 1}
systems:
  kafka: {version: "2.4", broker: {min.insync.replicas: 2, offsets.topic.replication.factor: 1}}
x-view: result
x-must:
  - {verdict: invalid, names: __consumer_offsets-3}
  - {text: "group g cannot write to __consumer_offsets-3: the partition has fewer replicas than have to be in sync"}
