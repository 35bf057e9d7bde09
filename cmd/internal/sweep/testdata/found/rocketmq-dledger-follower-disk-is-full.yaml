# The follower refuses entries because its disk is full, so the leader cannot commit its log and never becomes master.
name: rocketmq-dledger-follower-disk-is-full
seed: 8103452
duration: 33s
disk: {capacity: 6MB}
systems:
  rocketmq:
    version: "5.3"
    mode: dledger
    brokerGroups: 2
    nameservers: 1
    slaves: 1
    boot: 1s
    hosts: {broker-b-1: {slaveReadEnable: true}}
streams:
  - name: t0
    messageSize: 64KiB
    producers:
      - {rate: 8}
