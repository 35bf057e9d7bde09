# The group passed over what the master had deleted, and that master is down at the end.
name: rocketmq-deleted-on-a-dead-master
seed: 5108
duration: 22s
systems:
  rocketmq:
    version: "5.5"
    mode: classic
    brokerGroups: 1
    nameservers: 1
    slaves: 1
    broker: {mappedFileSizeCommitLog: 65536}
streams:
  - name: t1
    partitions: 3
    messageSize: 5KiB
    producers:
      - {rate: [{from: 0s, rate: 2}, {from: 8900ms, rate: 0}, {from: 16900ms, rate: 2}], arrivals: poisson}
    consumers:
      - {}
faults:
  - {name: f1, at: 21s, action: power-loss, selector: broker-a-0, permanent: true, optional: true}
  - {name: f2, at: 5s, duration: 7s, action: stop, selector: consumers, optional: true}
  - {name: f3, at: 2s, duration: 11s, action: disk-full, selector: primary, fill: 87%, optional: true}
expect: {all: [skipped > 0]}
