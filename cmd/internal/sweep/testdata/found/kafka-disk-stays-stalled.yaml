# The last message is in the log of a broker whose disk never responds again.
name: kafka-disk-stays-stalled
seed: 700159
duration: 11s
drain: {quiet: 320s}
systems:
  kafka:
    version: "0.10"
    brokers: 1
    coordination: zookeeper
    zookeepers: 1
    topic: {replication.factor: 1}
streams:
  - name: t0
    producers:
      - {rate: 1, send: oneway}
    consumers:
      - {}
faults:
  - {name: f1, at: 9s, action: disk-stall, selector: broker-1, permanent: true, optional: true}
