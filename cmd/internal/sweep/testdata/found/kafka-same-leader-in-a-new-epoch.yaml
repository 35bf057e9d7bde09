# A follower that skips its truncation must still fetch with the new leader epoch, or it is fenced for good.
name: kafka-same-leader-in-a-new-epoch
seed: 8104550
duration: 25s
drain: {quiet: 40s}
systems:
  kafka:
    version: "2.4"
    brokers: 3
    coordination: zookeeper
    zookeepers: 1
    quirks: [skip-truncate-same-leader]
streams:
  - name: t0
    producers:
      - {rate: 10}
faults:
  - {name: f1, at: 23s, duration: 1s, action: stop, selector: broker-3, optional: true}
