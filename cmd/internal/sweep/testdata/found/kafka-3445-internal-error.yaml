# Found by: mqsim sweep --random --model kafka --set kafka.version=4.2 --unbounded --seed 3445
# 2 of 10 faults are left after 150 runs.
# class: internal-error
# story: internal-error (internal error in random-kafka-3445, system kafka, seed 3445 (please report it): sim: event for node 23 kind 0 at 43.291660303s (43291660303 ns) is before now 43.65s (43650000000 ns)) without any fault.
name: random-kafka-3445
seed: 3445
duration: 29s
drain: {quiet: 320s}
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 10, consumersPerTopic: 1}
systems:
  kafka:
    version: "4.2"
    brokers: 3
faults:
  - {name: f1, at: 7s, duration: 500ms, action: power-loss, selector: controller-3, optional: true}
  - {name: f2, at: 27s, duration: 1s, action: pause, selector: controller-2, optional: true}
