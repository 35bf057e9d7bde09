# row: 62
name: row-62-graceful-restart
title: A master is stopped in order and started
seed: 1
duration: 60s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 2, producerRate: 100, consumersPerTopic: 1}
systems:
  v43: {model: rocketmq, version: "4.3"}
  v49: {like: v43, version: "4.9"}
  v53: {like: v43, version: "5.3"}
  pool: {like: v49, broker: {transientStorePoolEnable: true}}
faults:
  - {name: stop, at: 10s..12s, duration: 10s, action: stop, selector: primary}
expect:
  all:
    - {check: writes_stopped in 12.9s..20s, because: "10 s down and 3 s of boot; clients ask for a route with every send, or keep the old one and connect"}
    - {check: lost == 0, because: everything was flushed}
    - {check: duplicates == 0, because: progress was written}
