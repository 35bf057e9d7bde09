# A corrupt record hides the rest of a pull response.
name: rocketmq-corrupt-record-hides-others
seed: 1137
duration: 24s
systems:
  rocketmq:
    version: "4.3"
    mode: classic
    brokerGroups: 1
    nameservers: 1
    slaves: 1
    broker: {brokerRole: SYNC_MASTER}
streams:
  - name: t0
    producers:
      - {rate: 0.5}
faults:
  - {name: f1, at: 23s, action: disk-corrupt, selector: primary, offset: 0, optional: true}
expect: {all: [lost.corrupted-on-disk > 0]}
