# row: 41
name: row-41-disk-90
title: The master's disk is fuller than 90 %
seed: 1
duration: 140s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 2, producerRate: 50, consumersPerTopic: 1}
systems:
  v43: {model: rocketmq, version: "4.3", slaves: 0}
  v49: {like: v43, version: "4.9"}
  v53: {like: v43, version: "5.3"}
  two-groups: {like: v49, brokerGroups: 2, streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{count: 2, rate: 50, send: sync}], consumers: [{count: 1}]}]}
faults:
  - {name: full, at: 70s, duration: 20s, action: disk-full, fill: 92%, selector: primary(a)}
  - {name: nearly, at: 91s, duration: 20s, action: disk-full, fill: 88%, selector: primary(a)}
expect:
  all: [lost == 0]
  v43:
    - {check: writes_stopped in 20s..51s, because: "noticed within 10 s; the flag ends at 85 %, which the disk is above until 111 s but for one second, and each look is 10 s after the last"}
    - rejected >= 500
  v49:
    - {check: writes_stopped in 10s..31s, because: "a check of its own each 10 s sets the flag above 90 % and clears it at 90 %"}
    - rejected >= 500
  v53:
    - {check: writes_stopped in 20s..51s, because: "as with 4.3: the cleaning task alone looks at the disk"}
    - rejected >= 500
  two-groups:
    - {check: writes_stopped <= 1s, because: SERVICE_NOT_AVAILABLE is tried on the other group}
    - rejected == 0
