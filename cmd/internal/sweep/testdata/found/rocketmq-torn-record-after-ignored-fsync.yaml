# Some unflushed pages survive the power loss, and recovery cuts them off with an earlier one that did not.
name: rocketmq-torn-record-after-ignored-fsync
seed: 8104484
duration: 22s
systems:
  rocketmq:
    version: "4.9"
    mode: classic
    brokerGroups: 1
    nameservers: 1
    slaves: 0
    broker: {flushDiskType: SYNC_FLUSH}
streams:
  - name: t1
    producers:
      - {rate: 8}
faults:
  - {name: f1, at: 8s, duration: 13s, action: disk-lie, selector: primary, optional: true}
  - {name: f2, at: 19s, duration: 500ms, action: power-loss, selector: primary, optional: true}
