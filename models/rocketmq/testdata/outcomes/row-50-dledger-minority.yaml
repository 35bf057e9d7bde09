# row: 50
name: row-50-dledger-minority
title: two of three members of a DLedger group are down
seed: 1
duration: 70s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 2, producerRate: 100, consumersPerTopic: 1}
systems:
  v49: {model: rocketmq, version: "4.9", mode: dledger, slaves: 2}
faults:
  - {name: one, at: 10s, duration: 20s, action: kill, selector: replica}
  - {name: two, at: 10500ms, duration: 20s, action: kill, selector: replica}
expect:
  all:
    - lost == 0
    - {check: writes_stopped in 19s..62s, because: "no majority for 20 s and the boots; the leader steps down after 6 s without answers, so that the group elects again and clients poll the route"}
    - delivered >= acked
