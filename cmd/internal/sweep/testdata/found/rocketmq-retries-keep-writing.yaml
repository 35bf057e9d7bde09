# The slave is always a few retries behind, and yet has all that the producer wrote.
name: rocketmq-retries-keep-writing
seed: 3752
duration: 43s
zones: [a, b, c]
network: {betweenZones: {latency: 75ms}}
systems:
  rocketmq:
    version: "5.5"
    mode: classic
    brokerGroups: 1
    nameservers: 1
    slaves: 1
    boot: 1s
streams:
  - name: t0
    producers:
      - {rate: 25}
    consumers:
      - {fail: 100%, process: 200ms}
expect: {all: [waiting > 0]}
