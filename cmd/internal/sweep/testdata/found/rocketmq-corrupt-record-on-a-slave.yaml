# A consumer meets a corrupt record on the slave, while the master's log is intact.
name: rocketmq-corrupt-record-on-a-slave
seed: 1615
duration: 14s
systems:
  rocketmq:
    version: "4.9"
    mode: classic
    brokerGroups: 1
    nameservers: 1
    slaves: 1
    boot: 2s..15s
streams:
  - name: t0
    producers:
      - {rate: 10}
    consumers:
      - {start: drain}
faults:
  - {name: f1, at: 13s, action: disk-corrupt, selector: replica, offset: 300, optional: true}
  - {name: f2, at: 2s, duration: 1s, action: kill, selector: primary, optional: true}
expect: {all: [skipped > 0]}
