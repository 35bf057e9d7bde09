# Found by: mqsim sweep --random --model kafka --set kafka.version=4.2 --unbounded --seed 2159
# 3 of 10 faults are left after 150 runs.
# class: violation truncated-by-new-leader
# story: 1 messages are "truncated-by-new-leader" and no setting allows it (such as p0-1273) after partition of broker-1 at 13.533 s for 13.059 s, then partition of broker-1 at 36 s for 24 s, then kill of broker-1 at 55 s for 1 s, then kill of broker-2 at 55 s for 1 s, then kill of broker-3 at 55 s for 1 s.
# autopsy of p0-1273 (truncated-by-new-leader):
#   37.466951 s  producer-0  sent  to broker-2
#   37.467211 s  broker-2  arrived  from producer-0
#   38.730168 s  broker-2  written  kafka-logs/t0-0/00000000000000000000.log
#   38.730477 s  broker-3  arrived  from broker-2
#   38.730494 s  broker-3  written  kafka-logs/t0-0/00000000000000000000.log
#   38.848243 s  producer-0  sent  to broker-2
#   38.848491 s  broker-2  arrived  from producer-0
#   38.848765 s  producer-0  acked  by broker-2
#   64.125942 s  broker-3  removed  kafka-logs/t0-0/00000000000000000000.log: truncated to epoch 0 end offset 170 (leader broker-1)
#   64.424046 s  broker-2  removed  kafka-logs/t0-0/00000000000000000000.log: truncated to epoch 0 end offset 170 (leader broker-1)
name: random-kafka-2159
seed: 2159
duration: 60s
drain: {quiet: 320s}
workload: {topics: 1, partitionsPerTopic: 3, messageSize: 100B, producersPerTopic: 1, producerRate: 34, consumersPerTopic: 0}
systems:
  kafka:
    version: "4.2"
    brokers: 3
    topic: {min.insync.replicas: 2, unclean.leader.election.enable: true}
    producer: {delivery.timeout.ms: 15000, request.timeout.ms: 5000}
faults:
  - {name: f1, at: 13533ms, duration: 13059ms, action: partition, selector: primary, direction: to, optional: true}
  - {name: f2, at: 36s, duration: 24s, action: partition, selector: replica, optional: true}
  - {name: f3, at: 55s, duration: 1s, action: kill, selector: broker-1+broker-2+broker-3, optional: true}
