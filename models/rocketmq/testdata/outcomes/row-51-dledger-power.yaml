# row: 51
name: row-51-dledger-power
title: a DLedger group loses its power at once
seed: 1
duration: 90s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 2, producerRate: 500, consumersPerTopic: 1}
systems:
  v49: {model: rocketmq, version: "4.9", mode: dledger, slaves: 2}
faults:
  - {name: power, at: 10s..12s, duration: 5s, action: power-loss, selector: "brokers", crash: all}
expect:
  v49:
    - {check: lost <= 40, because: "answers come from the page caches; what no member had flushed, within 10 ms and a sync, is gone: at 500 messages a second fewer than 10"}
    - {check: lost == lost.unsynced-page-cache, because: nothing else is lost}
    - {check: writes_stopped in 10s..60s, because: "boot, election, and the polls of clients"}
