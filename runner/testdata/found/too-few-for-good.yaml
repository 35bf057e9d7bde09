# Two of three never come back. The last leader has what was committed before, but learns of that only from followers in sync: since 3.7
# it waits for min.insync.replicas of them. It withholds the newest message from readers, but has not lost it.
name: too-few-for-good
duration: 45s
workload: {topics: 1, partitionsPerTopic: 1, producersPerTopic: 1, producerRate: 50, consumersPerTopic: 1}
systems:
  kafka: {version: "4.1", topic: {replication.factor: 3, min.insync.replicas: 2}, producer: {acks: all}}
faults: [{at: 5s, action: kill, selector: primary, permanent: true}, {at: 18s, action: kill, selector: primary, permanent: true}]
x-found:
  kafka: [given up TimeoutException after NOT_ENOUGH_REPLICAS]
expect:
  all: [violations == 0]
