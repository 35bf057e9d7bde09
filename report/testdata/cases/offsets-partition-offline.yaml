# The scenario's topic settings do not apply to __consumer_offsets, so its partition stays offline while t0 gets a new leader.
name: offsets-partition-offline
duration: 50s
systems:
  kafka: {version: "2.8", coordination: zookeeper, topic: {unclean.leader.election.enable: true}}
workload: {producerRate: 5}
faults:
  - {at: 2s, duration: 8s, action: stop, selector: broker-2+broker-3, mode: all}
  - {at: 8s, duration: 35s, action: kill, selector: broker-1}
x-view: result
x-must:
  - {side: read, rule: kafka.none-in-isr, setting: broker.unclean.leader.election.enable=false}
