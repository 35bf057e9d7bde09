# Found by: mqsim sweep --random --model kafka --set kafka.version=0.10 --unbounded --seed 487
# 3 of 5 faults are left after 150 runs.
# class: stuck
# story: stuck (the healed cluster did not converge: t0-0 has broker-1 outside its ISR) after stop of broker-2 at 11.7 s for 0.3 s, then stop of broker-1 at 12 s for 1 s, then pause of broker-1 at 12.036 s for 8.007 s, then pause of broker-2 at 12.036 s for 8.007 s, then pause of broker-3 at 12.036 s for 8.007 s, then pause of broker-4 at 12.036 s for 8.007 s.
name: random-kafka-487
seed: 487
duration: 22s
drain: {quiet: 320s}
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 10, consumersPerTopic: 1}
systems:
  kafka:
    version: "0.10"
    brokers: 4
    coordination: zookeeper
faults:
  - {name: f1, at: 11700ms, duration: 300ms, action: stop, selector: replica, optional: true}
  - {name: f2, at: 12s, duration: 1s, action: stop, selector: primary, optional: true}
  - {name: f3, at: 12036ms, duration: 8007ms, action: pause, selector: broker-1+broker-2+broker-3+broker-4, optional: true}
