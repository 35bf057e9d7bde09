# The controller's session expires while it writes the reassignment. Its error arrives after the drain has ended.
name: kafka-command-outlasts-the-drain
seed: 700190
duration: 38s
drain: {quiet: 320s}
systems:
  kafka:
    version: "2.8"
    brokers: 4
    coordination: zookeeper
    zookeepers: 1
streams:
  - name: t0
    consumers:
      - {}
faults:
  - {name: f1, at: 7s, duration: 30s, action: partition, selector: zk-1, optional: true}
operations:
  - {at: 24400ms, do: reassign, partition: t0-0, to: [1, 4, 2], must: fail}
