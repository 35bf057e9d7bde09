# The cleaner removes the last record, of an aborted transaction, after a consumer has read it. The log is no shorter for that.
name: kafka-cleaner-drops-aborted-tail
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
    topic: {cleanup.policy: compact, segment.ms: 1000}
    producer: {keys: 3}
streams:
  - name: t0
    producers:
      - {rate: 25, transactional.id: tx, zone: b}
    consumers:
      - {}
faults:
  - {name: f1, at: 10s, duration: 1s, action: kill, selector: zone(b), optional: true}
