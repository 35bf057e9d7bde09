# A broadcasting consumer returns to a deleted offset at every rebalance.
name: rocketmq-broadcast-forgets-corrected-offset
seed: 1288
duration: 18s
hardware: cross-zone
systems:
  rocketmq:
    version: "3.5.8"
    mode: classic
    brokerGroups: 1
    nameservers: 1
    slaves: 1
    broker: {brokerRole: SYNC_MASTER, diskSpaceCleanForciblyRatio: 42, cleanResourceInterval: 2000, mappedFileSizeCommitLog: 65536}
    consumer: {consumeFromWhere: CONSUME_FROM_FIRST_OFFSET, messageModel: BROADCASTING}
streams:
  - name: t0
    producers:
      - {rate: 25, arrivals: poisson}
    consumers:
      - {start: drain}
faults:
  - {name: f1, at: 12s, duration: 2s, action: disk-full, selector: primary, fill: 80%, optional: true}
expect: {all: [skipped > 0]}
