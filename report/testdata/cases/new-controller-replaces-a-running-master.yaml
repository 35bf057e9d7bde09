name: new-controller-replaces-a-running-master
duration: 50s
systems: {rocketmq: {version: "5.3", mode: controller, broker: {allAckInSyncStateSet: true}}}
workload: {partitionsPerTopic: 1, producerRate: 5}
faults:
  - {at: 10s, duration: 30s, action: kill, selector: controller, mode: all}
  - {at: 20s, duration: 10s, action: kill, selector: replica}
x-view: result
x-must:
  - {harm: lost, cause: unreplicated-tail, by: "status FLUSH_SLAVE_TIMEOUT", rule: [harm.took-over, harm.not-guaranteed], host: broker-a-1}
