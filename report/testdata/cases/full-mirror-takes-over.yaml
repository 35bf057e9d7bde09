# A mirror that has everything takes over at once: nothing waits for the old master.
name: full-mirror-takes-over
duration: 25s
workload: {topics: 1, partitionsPerTopic: 1, producersPerTopic: 1, producerRate: 50, consumersPerTopic: 1}
systems:
  rabbitmq: {version: "3.12", policy: {ha-mode: all, ha-sync-mode: automatic, ha-promote-on-failure: when-synced}}
faults: [{at: 8s, action: kill, selector: primary, duration: 5s}]
x-view: result
x-must:
  - {event: takes-over, names: t0-0, at: 8..9}
x-must-not:
  - {rule: rabbitmq.no-synchronised-mirror}
  - {text: "old master"}
  - {text: "not synchronised"}
