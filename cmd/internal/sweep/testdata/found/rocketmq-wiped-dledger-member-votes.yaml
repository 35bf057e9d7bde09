# A wiped DLedger member helps to elect one that lacks committed entries.
name: rocketmq-wiped-dledger-member-votes
seed: 4
duration: 30s
systems:
  rocketmq:
    version: "5.5"
    mode: dledger
    brokerGroups: 1
    nameservers: 1
    slaves: 2
    broker: {mappedFileSizeCommitLog: 65536}
    producer: {sendMessageInTransaction: true}
streams:
  - name: t0
    producers:
      - {rate: 25}
faults:
  - {name: f1, at: 3s, duration: 1s, action: kill, selector: broker-a-1, optional: true}
  - {name: f2, at: 4s, duration: 27s, action: partition, selector: primary, optional: true}
operations:
  - {at: 3400ms, do: wipe-and-rejoin, selector: broker-a-2}
expect: {all: [lost > 0]}
