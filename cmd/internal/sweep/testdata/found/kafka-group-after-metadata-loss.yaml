# No controller can take the failed broker out of an ISR any more, so the group cannot write its state and never reads.
name: kafka-group-after-metadata-loss
seed: 900497
duration: 21s
drain: {quiet: 320s}
systems:
  kafka:
    version: "3.9"
    brokers: 3
    coordination: kraft
    controllers: 1
streams:
  - name: t0
    partitions: 3
    producers:
      - {rate: 39}
    consumers:
      - {start: 24600ms}
faults:
  - {name: f1, at: 7s, duration: 1s, action: wipe, selector: controller-1, optional: true}
  - {name: f2, at: 19s, duration: 1s, action: power-loss, selector: primary, optional: true}
