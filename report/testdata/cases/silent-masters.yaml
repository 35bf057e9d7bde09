# A machine without power closes no connection: the others miss its heartbeats, and then ask for votes or elect.
name: silent-masters
seed: 6
duration: 50s
workload: {topics: 1, partitionsPerTopic: 1, producersPerTopic: 1, producerRate: 50}
systems:
  rocketmq-controller: {model: rocketmq, version: "5.3", mode: controller, slaves: 2}
  rocketmq-dledger: {model: rocketmq, version: "4.9", mode: dledger, slaves: 2}
faults: [{at: 8s, action: power-loss, selector: primary, permanent: true}]
x-view: result
x-must:
  - {system: rocketmq-controller, side: write, rule: rocketmq.master-heartbeat, host: broker-a-0, setting: broker.controllerHeartBeatTimeoutMills=10000}
  - {system: rocketmq-dledger, side: write, rule: rocketmq.dledger-electing, for: 4..12}
x-must-not:
  - {system: rocketmq-controller, unexplained: true}
