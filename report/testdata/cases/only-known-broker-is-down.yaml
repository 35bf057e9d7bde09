# The consumer refreshes its metadata while only broker-1 runs.
name: only-known-broker-is-down
duration: 50s
systems:
  kafka: {version: "2.8", coordination: zookeeper, topic: {unclean.leader.election.enable: true}, consumer: {metadata.max.age.ms: 2000}}
workload: {producerRate: 5}
faults:
  - {at: 2s, duration: 8s, action: stop, selector: broker-2+broker-3, mode: all}
  - {at: 8s, duration: 35s, action: kill, selector: broker-1}
x-view: result
x-must:
  - {side: read, rule: kafka.known-brokers-down}
