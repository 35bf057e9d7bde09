# row: 4
name: row-04-disk-lost
title: One group without a slave, the machine comes back with an empty disk
seed: 1
duration: 40s
boot: {os: 5s}
systems:
  late: {model: rocketmq, version: "4.9", slaves: 0, streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{count: 2, rate: 100}], consumers: [{count: 1, start: drain}]}]}
  readers: {like: late, streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{count: 2, rate: 100}], consumers: [{count: 1}]}]}
faults:
  - {name: wipe, at: 14s..16s, duration: 5s, action: wipe, selector: primary}
expect:
  all:
    - {check: writes_stopped in 12.9s..20s, because: "5 s down, 5 s for the system, 3 s of boot; the empty broker makes the topic again with the first send"}
  late:
    - {check: lost in 1350..1650, because: "everything that was acked before: 100/s for 14 to 16 s"}
    - {check: lost.stranded == 0, because: there was no other copy}
  readers:
    - {check: skipped >= 1, because: "consumers wait at offsets that the new log does not have, and the messages that take them are passed over"}
