# A loss is judged by the flushDiskType under which it happened, not by the last one.
name: rocketmq-flush-setting-changes-later
seed: 700301
duration: 19s
systems:
  rocketmq:
    version: "3.5.8"
    mode: classic
    brokerGroups: 1
    nameservers: 1
    slaves: 1
    broker: {brokerRole: SYNC_MASTER}
streams:
  - name: t0
    producers:
      - {rate: 3}
faults:
  - {name: f1, at: 4s, duration: 1s, action: power-loss, selector: primary, optional: true}
operations:
  - {at: 18s, do: set-config, selector: broker-a-0, definition: {flushDiskType: SYNC_FLUSH}}
