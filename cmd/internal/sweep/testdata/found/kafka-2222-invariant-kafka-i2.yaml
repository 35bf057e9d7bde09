# Found by: mqsim sweep --random --model kafka --set kafka.version=0.10 --unbounded --seed 2222
# 3 of 8 faults are left after 44 runs.
# class: invariant kafka-I2
# story: invariant kafka-I2 (kafka-I2: t0-0 on broker-1: acknowledged below 34, but the log of ISR member broker-2 ends at 32) after stop of broker-2 at 9.637 s for 0.167 s, then delay of broker-1+broker-2+broker-3+broker-4 at 9.805 s for 0.141 s, then reset of broker-1+broker-2+broker-3+broker-4 at 9.808 s for 0.362 s.
name: random-kafka-2222
seed: 2222
duration: 12s
drain: {quiet: 320s}
workload: {topics: 1, partitionsPerTopic: 3, messageSize: 100B, producersPerTopic: 1, producerRate: 10, consumersPerTopic: 1}
systems:
  kafka:
    version: "0.10"
    brokers: 4
    coordination: zookeeper
    producer: {acks: all}
faults:
  - {name: f1, at: 9637ms, duration: 167ms, action: stop, selector: replica, optional: true}
  - {name: f2, at: 9805ms, duration: 141ms, action: delay, selector: broker-1+broker-2+broker-3+broker-4, latency: 24ms, optional: true}
  - {name: f3, at: 9808ms, duration: 362ms, action: reset, selector: broker-1+broker-2+broker-3+broker-4, optional: true}
