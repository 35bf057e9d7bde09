# ZooKeeper has forgotten the partition, so it gets no new leader, although unclean elections are allowed.
name: kafka-leader-fails-after-metadata-loss
seed: 8100376
duration: 34s
drain: {quiet: 60s}
systems:
  kafka:
    version: "0.10"
    brokers: 3
    coordination: zookeeper
    zookeepers: 1
    producer: {acks: all}
streams:
  - name: t0
    producers:
      - {rate: 1}
faults:
  - {name: f1, at: 32s, duration: 500ms, action: wipe, selector: zk-1, optional: true}
  - {name: f2, at: 32s, duration: 1s, action: disk-error, selector: primary, optional: true}
expect: {all: [stranded > 0]}
