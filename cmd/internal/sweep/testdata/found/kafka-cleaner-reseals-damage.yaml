# The cleaner rewrites a damaged batch with a valid checksum.
name: kafka-cleaner-reseals-damage
seed: 700158
duration: 27s
drain: {quiet: 320s}
systems:
  kafka:
    version: "4.2"
    brokers: 4
    coordination: kraft
    controllers: 1
    topic: {cleanup.policy: "compact,delete", segment.ms: 2000}
    producer: {linger.ms: 1500, keys: 50}
streams:
  - name: t0
    assignment: [[4, 3, 2]]
    producers:
      - {rate: 15}
faults:
  - {name: f1, at: 4s, action: disk-corrupt, selector: primary, what: zero, optional: true}
  - {name: f2, at: 4s, duration: 18s, action: client-crash, selector: producer-0, optional: true}
