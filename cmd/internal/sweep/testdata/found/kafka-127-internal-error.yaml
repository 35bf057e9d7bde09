# Found by: mqsim sweep --random --model kafka --set kafka.version=2.8 --unbounded --seed 127
# 2 of 3 faults are left after 33 runs.
# class: internal-error
# story: internal-error (internal error in random-kafka-127, system kafka, seed 127 (please report it): kafka log: append to a full time index kafka-logs/__consumer_offsets-3/00000000000000000000.timeindex) without any fault.
name: random-kafka-127
seed: 127
duration: 15s
drain: {quiet: 320s}
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 10, consumersPerTopic: 1}
systems:
  kafka:
    version: "2.8"
    brokers: 3
    coordination: zookeeper
faults:
  - {name: f1, at: 13100ms, duration: 300ms, action: stop, selector: broker-2, optional: true}
  - {name: f2, at: 13400ms, duration: 300ms, action: power-loss, selector: zk-3, optional: true}
