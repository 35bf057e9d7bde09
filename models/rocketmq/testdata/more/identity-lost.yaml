# Nobody syncs the file with a broker's id. The controllers know the group by the ids of before, none of which comes back.
name: identity-lost
title: a new group loses its power, in controller mode
seed: 1
duration: 120s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 1, producerRate: 50, consumersPerTopic: 1}
systems:
  young: {model: rocketmq, version: "5.3", mode: controller, slaves: 1}
  old: {like: young}
faults:
  - {name: early, at: 1s, duration: 5s, action: power-loss, selector: broker-a-0+broker-a-1, crash: all, systems: [young]}
  - {name: late, at: 50s, duration: 5s, action: power-loss, selector: broker-a-0+broker-a-1, crash: all, systems: [old]}
expect:
  old:
    - {check: writes_stopped in 30s..69s, because: "the master starts, is found in the SyncStateSet and elected"}
  young:
    - {check: writes_stopped in 30s..118s, because: "the same if the system had written the file back, else for ever: seed 2"}
