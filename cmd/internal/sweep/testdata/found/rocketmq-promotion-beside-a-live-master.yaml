# A slave is promoted while its master runs.
name: rocketmq-promotion-beside-a-live-master
seed: 559  # one on which a consumer changes between the two masters
duration: 37s
systems:
  rocketmq:
    version: "5.3"
    mode: classic
    brokerGroups: 1
    nameservers: 1
    slaves: 1
    quirks: [-overflow-loop-on-slave]
streams:
  - name: t0
    producers:
      - {rate: 17, count: 2}
  - name: t1
    producers:
      - {rate: 5}
      - {rate: 4}
  - name: t2
    partitions: 3
    producers:
      - {rate: 18}
    consumers:
      - {count: 3}
operations:
  - {at: 12500ms, do: promote-slave, selector: broker-a-1, role: ASYNC_MASTER, took: 5s}
expect: {all: [skipped > 0]}
