# A master that an operator wipes assigns its queue offsets again.
name: rocketmq-wiped-master-reuses-offsets
seed: 562
duration: 20s
systems:
  rocketmq:
    version: "4.9"
    mode: classic
    brokerGroups: 1
    nameservers: 1
    slaves: 1
    quirks: [-timeout-eats-retries]
streams:
  - name: t0
    producers:
      - {rate: 6}
    consumers:
      - {}
operations:
  - {at: 4700ms, do: wipe-and-rejoin, selector: broker-a-0}
expect: {all: [skipped > 0]}
