# Each partition cuts off the leader for 15 s, which goes on acknowledging by itself. Nothing is lost between them.
name: one-cause-twice
duration: 100s
workload: {producerRate: 10, partitionsPerTopic: 1}
systems:
  kafka: {version: "4.1", brokers: 3, topic: {replication.factor: 3}, producer: {acks: 1}}
faults:
  - {at: 10s, duration: 15s, every: 60s, times: 2, action: partition, selector: primary}
x-view: report
x-must:
  - {harm: lost, rule: kafka.leader-alone, for: 1..20}
  - {text: "70–7"}
x-must-not:
  - {harm: lost, for: 30..}
