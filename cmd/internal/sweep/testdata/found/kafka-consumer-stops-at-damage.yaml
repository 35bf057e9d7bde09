# A consumer cannot read past a corrupt batch header.
name: kafka-consumer-stops-at-damage
seed: 862
duration: 9s
systems:
  kafka:
    version: "4.2"
    brokers: 3
    coordination: kraft
    controllers: 1
streams:
  - name: t0
    producers:
      - {rate: 3}
    consumers:
      - {start: drain}
faults:
  - {name: f1, at: 8s, action: disk-corrupt, selector: primary, offset: 0, optional: true}
expect: {all: [skipped > 0]}
