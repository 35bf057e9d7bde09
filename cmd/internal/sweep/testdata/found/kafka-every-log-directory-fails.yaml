# Every replica is in a full log directory, so even an unclean election finds no leader.
name: kafka-every-log-directory-fails
seed: 8100332
duration: 14s
drain: {quiet: 40s}
disk: {capacity: 6MB}
systems:
  kafka:
    version: "4.1"
    brokers: 3
    coordination: kraft
    controllers: 1
    disks: 2
    home: broker-3
    broker: {offsets.topic.num.partitions: 3}
streams:
  - name: t0
    messageSize: 64KiB
    topic: {unclean.leader.election.enable: true}
    producers:
      - {rate: 8}
expect: {all: [stranded > 0]}
