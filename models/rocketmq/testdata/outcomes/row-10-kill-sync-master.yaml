# row: 10
name: row-10-kill-sync-master
title: SYNC_MASTER of 4.x is killed and comes back
seed: 1
duration: 60s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 2, producerRate: 100, consumersPerTopic: 1}
systems:
  v43: {model: rocketmq, version: "4.3", broker: {brokerRole: SYNC_MASTER}}
  v49: {like: v43, version: "4.9"}
faults:
  - {name: kill, at: 10s..12s, duration: 10s, action: kill, selector: primary}
expect:
  all:
    - lost == 0
    - {check: writes_stopped in 12.9s..15s, because: "10 s down and 3 s of boot; each send asks for the route"}
    - {check: "send_status.SLAVE_NOT_AVAILABLE >= 1", because: until the slave has connected again nobody is waited for}
  v49:
    - {check: p99 in 2s..3.1s, because: "a connected slave reports for the first time 5 to 6 s after that; sends of these seconds wait 3 s"}
