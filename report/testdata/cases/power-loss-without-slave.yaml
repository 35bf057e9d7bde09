name: power-loss-without-slave
seed: 1
duration: 70s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 1KiB, producersPerTopic: 2, producerRate: 30, consumersPerTopic: 0}
systems:
  rocketmq: {version: "5.5", slaves: 0}
faults:
  - {at: 10s..12s, action: power-loss, selector: primary, duration: 10s}
x-view: result
x-must:
  - {harm: lost, cause: unsynced-page-cache, by: flushDiskType=ASYNC_FLUSH, rule: [harm.unflushed, harm.not-guaranteed], host: broker-a-0}
  - {side: write, blocker: server-down, rule: common.no-power, host: broker-a-0}
