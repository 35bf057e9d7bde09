# Two empty nodes elect a leader of the metadata store, which the third cannot follow.
name: rabbitmq-khepri-majority-wiped
seed: 8103546
duration: 21s
zones: [a, b]
network: {betweenZones: {latency: 150ms}}
systems:
  rabbitmq:
    version: "4.2"
    nodes: 3
streams:
  - name: t0
    consumers:
      - {}
faults:
  - {name: f1, at: 19s, duration: 1s, action: wipe, selector: primary, optional: true}
operations:
  - {at: 11600ms, do: reset-node, node: n2}
