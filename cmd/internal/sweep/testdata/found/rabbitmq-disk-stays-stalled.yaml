# A quorum queue cannot deliver while its leader's disk is stalled.
name: rabbitmq-disk-stays-stalled
seed: 3592
duration: 6s
systems:
  rabbitmq:
    version: "4.3"
    nodes: 2
    home: n2
streams:
  - name: t0
    producers:
      - {rate: 5}
    consumers:
      - {start: drain}
faults:
  - {name: f1, at: 4s, action: disk-stall, selector: primary, permanent: true, optional: true}
expect: {all: [skipped > 0]}
