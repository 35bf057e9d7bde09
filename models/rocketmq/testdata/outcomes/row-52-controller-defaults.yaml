# row: 52
name: row-52-controller-defaults
title: the master of a group in controller mode is killed, with the default settings
seed: 1
duration: 60s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 2, producerRate: 2000, consumersPerTopic: 1}
systems:
  killed: {model: rocketmq, version: "5.3", mode: controller, slaves: 2}
  silent: {like: killed}
faults:
  - {name: kill, at: 10s..12s, duration: 30s, action: kill, selector: primary, systems: [killed]}
  - {name: power, at: 10s..12s, duration: 30s, action: power-loss, selector: primary, systems: [silent]}
expect:
  all:
    - elections == 1
    - {check: violations == 0, because: nothing waits for a slave}
    - {check: lost <= 400, because: "a slave that has caught up is at most 100 ms behind"}
  killed:
    - {check: writes_stopped <= 31s, because: "the connection closes, a member of the SyncStateSet is elected at once; clients poll the route"}
  silent:
    - {check: writes_stopped in 5s..47s, because: "10 s without a heartbeat and a scan each 5 s, then the route"}
