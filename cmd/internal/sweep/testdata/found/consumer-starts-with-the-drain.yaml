# The drain starts a consumer before its planned start. What it filters out is not skipped.
name: consumer-starts-with-the-drain
seed: 5384
duration: 1s
systems:
  rocketmq:
    version: "4.9"
    mode: classic
    brokerGroups: 1
    nameservers: 1
    slaves: 0
    boot: 2s..15s
streams:
  - name: t0
    producers:
      - {rate: 25, tags: a}
      - {rate: 3}
    consumers:
      - {subExpression: a, start: 31s}
expect: {all: [delivered > 0]}
