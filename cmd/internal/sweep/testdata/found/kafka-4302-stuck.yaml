# Found by: mqsim sweep --random --model kafka --set kafka.version=0.10 --unbounded --seed 4302
# 3 of 8 faults are left after 25 runs.
# class: stuck
# story: stuck (the healed cluster did not converge: broker-1 is not registered) after power-loss of broker-1 at 13 s for 21 s, then power-loss of broker-3 at 15 s for 1 s, then power-loss of broker-2 at 15.811 s for 1.929 s.
name: random-kafka-4302
seed: 4302
duration: 42s
drain: {quiet: 320s}
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 300B, producersPerTopic: 2, producerRate: 57, consumersPerTopic: 1}
systems:
  kafka:
    version: "0.10"
    brokers: 3
    coordination: zookeeper
faults:
  - {name: f1, at: 13s, duration: 21s, action: power-loss, selector: primary, crash: pages, optional: true}
  - {name: f2, at: 15s, duration: 1s, action: power-loss, selector: broker-3, crash: all, optional: true}
  - {name: f3, at: 15811ms, duration: 1929ms, action: power-loss, selector: broker-2, crash: prefix, optional: true}
