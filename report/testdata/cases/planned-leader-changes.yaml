# A few messages are lost in different ways, all because of acks=1. Writes get through all the time.
name: planned-leader-changes
duration: 70s
seed: 9
workload: {producerRate: 100, partitionsPerTopic: 3}
zones: [a,b,c]
network: {betweenZones: {latency: 15ms}}
systems:
  kafka: {version: "4.1", topic: {min.insync.replicas: 2}, producer: {acks: 1, enable.idempotence: false}}
operations:
  - {at: 10s, do: restart, order: [broker-1, broker-2, broker-3], wait: in-sync, pause: 3s}
x-view: report
x-golden: true
x-race:
  - {harm: lost, rule: kafka.leader-alone}
x-must:
  - {harm: lost, by: acks=1}
  - {harm: lost, rule: kafka.deposed-leader, setting: producer.acks=1}
x-must-not:
  - {text: idle}
