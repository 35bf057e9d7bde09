# In controller mode, recovery leaves gaps in ConsumeQueues that had never been flushed.
name: rocketmq-controller-queues-not-rebuilt
seed: 18
duration: 30s
boot: {os: 5s, rocketmq: 1s..12s}
systems:
  rocketmq:
    version: "5.5"
    mode: controller
    brokerGroups: 1
    nameservers: 1
    controllers: 1
    slaves: 1
    quirks: [-slave-timeout-early]
    hosts: {broker-a-0: {slaveReadEnable: true}}
    broker: {flushDiskType: SYNC_FLUSH, mappedFileSizeCommitLog: 65536}
streams:
  - name: t0
    producers:
      - {rate: 25}
    consumers:
      - {}
faults:
  - {name: f1, at: 28500ms, duration: 400ms, action: power-loss, selector: primary, optional: true}
operations:
  - {at: 16200ms, do: add-partitions, topic: t0, partitions: 4}
expect: {all: [skipped > 0]}
