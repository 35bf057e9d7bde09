# The final read is read_committed, so it ends before the aborted record that a read_uncommitted group has received.
name: kafka-one-group-reads-aborted-tail
seed: 8100014
duration: 12s
drain: {quiet: 40s}
systems:
  kafka:
    version: "4.2"
    brokers: 3
    coordination: kraft
    controllers: 1
    disks: 1
    zones: [a, b, c]
    consumer: {isolation.level: read_committed}
    producer: {keys: 3}
streams:
  - name: t0
    producers:
      - {rate: 25, transactional.id: tx, zone: b}
    consumers:
      - {isolation.level: read_uncommitted}
faults:
  - {name: f1, at: 10s, duration: 1s, action: kill, selector: zone(b), optional: true}
