# Found by: mqsim sweep --random --model kafka --set kafka.version=0.10 --unbounded --seed 6312
# 3 of 9 faults are left after 60 runs.
# class: violation inconsistent-offset
# story: 3 messages are "inconsistent-offset" and no setting allows it (such as p0-427, p0-428, p0-429) after stop of broker-2 at 15 s for 1 s, then pause of broker-1 at 19 s for 18.6 s, then pause of broker-2 at 19 s for 18.6 s, then pause of broker-3 at 19 s for 18.6 s, then stop of broker-2 at 30 s for 1 s.
name: random-kafka-6312
seed: 6312
duration: 43s
drain: {quiet: 320s}
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 10, consumersPerTopic: 1}
systems:
  kafka:
    version: "0.10"
    brokers: 3
    coordination: zookeeper
faults:
  - {name: f1, at: 15s, duration: 1s, action: stop, selector: broker-2, optional: true}
  - {name: f2, at: 19s, duration: 18600ms, action: pause, selector: broker-1+broker-2+broker-3, optional: true}
  - {name: f3, at: 30s, duration: 1s, action: stop, selector: broker-2, optional: true}
