# Packet loss, not the heartbeat timer, holds up this election.
name: election-under-packet-loss
duration: 100s
workload: {partitionsPerTopic: 4, producersPerTopic: 2, producerRate: 80}
systems:
  rocketmq: {version: "4.9", mode: dledger}
faults:
  - {at: 20s, duration: 40s, action: loss, selector: primary, percent: 30%, port: replication}
x-must:
  - {side: write, rule: [rocketmq.dledger-slow-election, common.packet-loss]}
x-must-not:
  - {rule: rocketmq.dledger-electing}
