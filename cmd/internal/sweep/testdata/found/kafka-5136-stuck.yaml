# Found by: mqsim sweep --random --model kafka --set kafka.version=0.10 --unbounded --seed 5136
# 2 of 7 faults are left after 40 runs.
# class: stuck
# story: stuck (the healed cluster did not converge: t0-0 has no leader) after kill of broker-1 at 7.9 s for 0.3 s, then reset of broker-1+broker-2+broker-3+broker-4+broker-5 at 13 s for 2 s.
name: random-kafka-5136
seed: 5136
duration: 16s
drain: {quiet: 320s}
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 10, consumersPerTopic: 1}
systems:
  kafka:
    version: "0.10"
    brokers: 5
    coordination: zookeeper
faults:
  - {name: f1, at: 7900ms, duration: 300ms, action: kill, selector: primary, optional: true}
  - {name: f2, at: 13s, duration: 2s, action: reset, selector: broker-1+broker-2+broker-3+broker-4+broker-5, optional: true}
