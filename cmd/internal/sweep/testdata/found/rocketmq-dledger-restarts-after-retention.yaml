# A DLedger member keeps its log at a restart, although retention has deleted its first files.
name: rocketmq-dledger-restarts-after-retention
seed: 307
duration: 38s
systems:
  rocketmq:
    version: "4.9"
    mode: dledger
    brokerGroups: 1
    nameservers: 1
    slaves: 2
    boot: 2s..15s
    broker: {fileReservedTime: 0, mappedFileSizeCommitLog: 65536}
streams:
  - name: t0
    producers:
      - {rate: 25}
    consumers:
      - {}
faults:
  - {name: f1, at: 23s, duration: 14s, action: disk-full, selector: brokers, fill: 80%, optional: true}
operations:
  - {at: 17100ms, do: restart, order: [broker-a-0, broker-a-1, broker-a-2], wait: ready, pause: 0s}
