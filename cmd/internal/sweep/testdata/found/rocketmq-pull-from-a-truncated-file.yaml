# A slave must not serve a pull from beyond the end of its truncated CommitLog file.
name: rocketmq-pull-from-a-truncated-file
seed: 8101014
duration: 14s
systems:
  rocketmq:
    version: "4.3"
    mode: classic
    brokerGroups: 1
    nameservers: 1
    slaves: 1
    consumer: {pullInterval: 2000}
streams:
  - name: t0
    producers:
      - {rate: 25}
    consumers:
      - {}
faults:
  - {name: f1, at: 9s, action: disk-corrupt, selector: broker-a-1, what: truncate, offset: 3000, optional: true}
  - {name: f2, at: 2s, duration: 11s, action: kill, selector: primary, optional: true}
