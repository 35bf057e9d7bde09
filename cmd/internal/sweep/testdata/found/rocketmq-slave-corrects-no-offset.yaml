# The master stays frozen, and a slave never moves a consumer past deleted messages (nextOffsetCorrection).
name: rocketmq-slave-corrects-no-offset
seed: 4743
duration: 19s
systems:
  rocketmq:
    version: "4.3"
    mode: classic
    brokerGroups: 1
    nameservers: 1
    slaves: 1
    broker: {fileReservedTime: 0, mappedFileSizeCommitLog: 65536}
streams:
  - name: t0
    producers:
      - {rate: 25}
    consumers:
      - {start: drain}
faults:
  - {name: f1, at: 11s, action: pause, selector: primary, permanent: true, optional: true}
  - {name: f2, at: 9s, duration: 10s, action: disk-full, selector: brokers, fill: 80%, optional: true}
expect: {all: [waiting > 0]}
