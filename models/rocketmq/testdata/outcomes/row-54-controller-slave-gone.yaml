# row: 54
name: row-54-controller-slave-gone
title: a slave of the SyncStateSet is gone, in silence or not
seed: 1
duration: 125s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 2, producerRate: 100, consumersPerTopic: 1}
systems:
  silent: {model: rocketmq, version: "5.3", mode: controller, slaves: 1, broker: {allAckInSyncStateSet: true}}
  killed: {like: silent}
  two-wanted: {like: silent, broker: {allAckInSyncStateSet: true, minInSyncReplicas: 2}}
faults:
  - {name: power, at: 10s..14s, duration: 40s, action: power-loss, selector: replica, systems: [silent, two-wanted]}
  - {name: kill, at: 10s..14s, duration: 40s, action: kill, selector: replica, systems: [killed]}
expect:
  all:
    - lost == 0
    - elections == 0
  silent:
    - {check: send_status.FLUSH_SLAVE_TIMEOUT in 1200..2200, because: "sends wait 3 s in vain until the slave has not had everything for 15 s, looked at each 5 s"}
    - write_availability >= 65%
  killed:
    - {check: send_status.FLUSH_SLAVE_TIMEOUT == 0, because: "the connection closes, and the set is the master alone"}
    - write_availability >= 99%
  two-wanted:
    - {check: writes_stopped in 40s..90s, because: "a set of one is refused until the slave is back"}
