# Found by: mqsim sweep --random --model kafka --set kafka.version=0.10 --unbounded --seed 390
# 1 of 4 faults are left after 30 runs.
# class: invariant kafka-I2
# story: invariant kafka-I2 (kafka-I2: t0-0 on broker-1: acknowledged below 651, but the log of ISR member broker-3 ends at 650) after stop of broker-1 at 7.018 s for 0.451 s.
name: random-kafka-390
seed: 390
duration: 9s
drain: {quiet: 320s}
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 92, consumersPerTopic: 1}
systems:
  kafka:
    version: "0.10"
    brokers: 5
    coordination: zookeeper
    producer: {acks: all}
faults:
  - {name: f1, at: 7018ms, duration: 451ms, action: stop, selector: primary, optional: true}
