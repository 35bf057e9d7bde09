# One group reads messages that a power loss takes before another group starts.
name: rocketmq-read-and-then-lost
seed: 1009
duration: 18s
systems:
  rocketmq:
    version: "5.3"
    mode: classic
    brokerGroups: 1
    nameservers: 1
    slaves: 1
streams:
  - name: t0
    producers:
      - {rate: 28}
    consumers:
      - {start: drain}
      - {group: t0-b}
faults:
  - {name: f1, at: 16s, duration: 1s, action: power-loss, selector: brokers, optional: true}
expect: {all: [skipped > 0]}
