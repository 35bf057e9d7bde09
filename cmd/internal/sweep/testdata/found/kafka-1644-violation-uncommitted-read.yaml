# Found by: mqsim sweep --random --model kafka --seed 1644
# class: violation uncommitted-read
# story: 63 messages are "uncommitted-read" and no setting allows it (such as p0-317, p0-318, p0-319) after kill of broker-1 at 6 s for 1 s, then stop of broker-1 at 29 s for 1 s, then power-loss of broker-1 at 36 s for 1 s.
name: random-kafka-1644
seed: 1644
duration: 38s
drain: {quiet: 320s}
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 10, consumersPerTopic: 1}
systems:
  kafka:
    version: "3.9"
    brokers: 3
    coordination: zookeeper
faults:
  - {name: f1, at: 6s, duration: 1s, action: kill, selector: broker-1, optional: true}
  - {name: f2, at: 29s, duration: 1s, action: stop, selector: replica, optional: true}
  - {name: f3, at: 36s, duration: 1s, action: power-loss, selector: broker-1, optional: true}
