# row: 53, 58
name: row-53-controller-lossless
title: the master dies in controller mode with the settings that lose nothing
seed: 1
duration: 90s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 2, producerRate: 200, consumersPerTopic: 1}
systems:
  killed: {model: rocketmq, version: "5.3", mode: controller, slaves: 2, broker: {allAckInSyncStateSet: true, minInSyncReplicas: 2}}
  powerless: {like: killed}
faults:
  - {name: kill, at: 10s..12s, duration: 30s, action: kill, selector: primary, systems: [killed]}
  - {name: power, at: 10s..12s, duration: 30s, action: power-loss, crash: all, selector: primary, systems: [powerless]}
expect:
  all:
    - {check: lost.SEND_OK == 0, because: "every replica that may be elected has the message; the old master's log is cut where its epoch ends"}
    - elections == 1
    - split_brain == 0s
  killed:
    - {check: writes_stopped in 5s..46s, because: "the new SyncStateSet is the new master alone, and two are wanted: a slave learns its address with its next registration, up to 30 s later, connects within 5 s and reports after 5 to 6 s"}
  powerless:
    - {check: writes_stopped in 10s..61s, because: "the same 10 to 15 s later"}
