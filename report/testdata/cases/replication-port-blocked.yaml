# The brokers stay connected on other ports.
name: replication-port-blocked
duration: 60s
workload: {partitionsPerTopic: 4, producerRate: 50}
systems:
  rocketmq:
    version: "4.3"
    broker: {brokerRole: SYNC_MASTER}
faults:
  - {at: 0s, action: partition, between: [broker-a-0, broker-a-1], port: replication, style: reset, permanent: true}
x-view: report
x-golden: true
x-must:
  - {harm: weak, rule: common.port-blocked, host: [broker-a-0, broker-a-1]}
x-must-not:
  - {rule: rocketmq.slave-not-reported}
