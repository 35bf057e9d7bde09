# The slave needs bytes that a fault has cut from the master's file.
name: rocketmq-slave-needs-cut-bytes
seed: 1475
duration: 20s
systems:
  rocketmq:
    version: "4.9"
    mode: classic
    brokerGroups: 1
    nameservers: 1
    slaves: 1
    quirks: [-dledger-queues-overtruncated]
streams:
  - name: t0
    producers:
      - {rate: [{from: 0s, rate: 2}, {from: 18600ms, rate: 0}, {from: 26600ms, rate: 2}]}
faults:
  - {name: f1, at: 9s, duration: 1s, action: kill, selector: replica, optional: true}
  - {name: f2, at: 19s, action: disk-corrupt, selector: primary, what: truncate, offset: 3000, optional: true}
expect: {all: [lost > 0]}
