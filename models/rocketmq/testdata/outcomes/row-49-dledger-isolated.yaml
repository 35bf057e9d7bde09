# row: 49
name: row-49-dledger-isolated
title: the leader of a DLedger group of three is cut off from the others
seed: 1
duration: 60s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 2, producerRate: 100, consumersPerTopic: 1}
systems:
  v49: {model: rocketmq, version: "4.9", mode: dledger, slaves: 2}
  v53: {like: v49, version: "5.3"}
faults:
  - {name: cut, at: 10s..12s, duration: 25s, action: partition, selector: primary}
expect:
  all:
    - lost == 0
    - {check: split_brain == 0s, because: "a leader without a majority acknowledges nothing"}
    - elections >= 1
    - {check: writes_stopped in 6s..41s, because: "the old leader answers SYSTEM_ERROR after 2.5 s and steps down 4 to 8 s after the cut; the new one waits for the polls of clients"}
    - unknown >= 1
