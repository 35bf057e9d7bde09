# row: 3
name: row-03-power-sync-flush
title: One group without a slave, SYNC_FLUSH, the machine loses power
seed: 1
duration: 40s
boot: {os: 5s}
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 2, producerRate: 200, consumersPerTopic: 1}
systems:
  v43: {model: rocketmq, version: "4.3", slaves: 0, broker: {flushDiskType: SYNC_FLUSH}}
  v49: {like: v43, version: "4.9"}
  v53: {like: v43, version: "5.3"}
faults:
  - {name: power, at: 14s..16s, duration: 5s, action: power-loss, selector: primary, crash: all}
expect:
  all:
    - {check: lost == 0, because: an answer waits for the disk}
    - {check: writes_stopped in 12.9s..19s, because: "5 s down, 5 s for the system, 3 s of boot; then up to two time-outs of 3 s"}
    - send_status.FLUSH_DISK_TIMEOUT == 0
