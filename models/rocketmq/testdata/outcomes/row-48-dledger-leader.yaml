# row: 48
name: row-48-dledger-leader
title: the leader of a DLedger group of three is killed, or loses its power
seed: 1
duration: 60s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 2, producerRate: 100, consumersPerTopic: 1}
systems:
  killed: {model: rocketmq, version: "4.9", mode: dledger, slaves: 2}
  killed53: {like: killed, version: "5.3"}
  powerless: {like: killed}
faults:
  - {name: kill, at: 10s..12s, duration: 30s, action: kill, selector: primary, systems: [killed, killed53]}
  - {name: power, at: 10s..12s, duration: 30s, action: power-loss, selector: primary, systems: [powerless]}
expect:
  all:
    - lost == 0
    - elections >= 1
    - split_brain == 0s
  killed:
    - {check: writes_stopped in 4.3s..38s, because: "4 to 6 s without a heartbeat, a lost round in the old term, 0.3 to 1 s, then up to 30 s until clients poll the route"}
  killed53:
    - writes_stopped in 4.3s..38s
  powerless:
    - {check: writes_stopped in 6.3s..41s, because: "the round in the old term waits 2 to 3 s for the silent leader"}
