# row: 8, 21
# The slave holds what the master lost with its page cache and is ahead of it afterwards.
name: row-08-power-async-master
title: Master and slave, ASYNC_FLUSH; the master loses power, its unflushed tail, and comes back
seed: 1
duration: 60s
boot: {os: 5s}
systems:
  v49: {model: rocketmq, version: "4.9", streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{count: 2, rate: 400}], consumers: [{count: 1, start: drain}]}]}
  v53: {like: v49, version: "5.3"}
  sync: {like: v49, broker: {brokerRole: SYNC_MASTER}}
faults:
  - {name: power, at: 14s..16s, duration: 5s, action: power-loss, selector: primary, crash: all}
expect:
  all:
    - {check: lost in 1..240, because: "at most 400/s x 0.5 s of unflushed log, and 16 KiB"}
    - {check: writes_stopped in 12.9s..19s, because: "5 s down, 5 s for the system, 3 s of boot; sends end after 3 s"}
  sync:
    - {check: stranded == lost, because: "the slave had them before the answer; nobody reads it, and the master never gets them back"}
    - {check: lost.SEND_OK == lost, because: nothing told the producers}
