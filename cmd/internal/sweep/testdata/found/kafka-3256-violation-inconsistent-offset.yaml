# Found by: mqsim sweep --random --model kafka --set kafka.version=2.8 --unbounded --seed 3256
# 2 of 8 faults are left after 100 runs.
# class: violation inconsistent-offset
# story: 156 messages are "inconsistent-offset" and no setting allows it (such as p0-160, p0-159, p0-158) after power-loss of broker-1 at 13 s for 0.5 s, then power-loss of broker-2 at 13 s for 0.5 s, then power-loss of broker-3 at 13 s for 0.5 s, then cpu of broker-1 at 45 s for 7 s.
name: random-kafka-3256
seed: 3256
duration: 52s
drain: {quiet: 320s}
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 12, consumersPerTopic: 1}
systems:
  kafka:
    version: "2.8"
    brokers: 3
    coordination: zookeeper
faults:
  - {name: f1, at: 13s, duration: 500ms, action: power-loss, selector: broker-1+broker-2+broker-3, crash: pages, optional: true}
  - {name: f2, at: 45s, duration: 7s, action: cpu, selector: broker-1, optional: true}
