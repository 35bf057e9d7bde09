# A transaction whose coordinator is offline holds up a read_committed group until the end.
name: kafka-transaction-open-at-the-end
seed: 5
duration: 24s
drain: {quiet: 320s}
hardware: nvme
systems:
  kafka:
    version: "4.1"
    brokers: 4
    coordination: kraft
    controllers: 3
    disks: 1
    quirks: [truncate-kip101]
    zones: [a, b]
    broker: {controller.quorum.election.timeout.ms: 2000}
    topic: {replication.factor: 1}
streams:
  - name: t0
    producers:
      - {rate: 25, transactional.id: tx}
      - {rate: [{from: 0s, rate: 3}, {from: 25600ms, rate: 0}, {from: 33600ms, rate: 3}]}
    consumers:
      - {isolation.level: read_committed}
faults:
  - {name: f1, at: 10s, duration: 1s, action: wipe, selector: broker-2, optional: true}
  - {name: f2, at: 17s, duration: 6s, action: kill, selector: zone(a), optional: true}
expect: {all: [skipped > 0]}
