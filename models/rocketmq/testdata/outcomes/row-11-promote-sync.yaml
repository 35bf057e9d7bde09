# row: 11
name: row-11-promote-sync
title: SYNC_MASTER of 4.x with a healthy slave is gone for good, the slave is promoted by hand
seed: 1
duration: 60s
systems:
  v43: {model: rocketmq, version: "4.3", broker: {brokerRole: SYNC_MASTER}, producer: {pollNameServerInterval: 5000}, streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{count: 2, rate: 300}], consumers: [{count: 1, start: drain}]}]}
  v49: {like: v43, version: "4.9"}
  v53-in-sync-2: {like: v43, version: "5.3", broker: {brokerRole: SYNC_MASTER, inSyncReplicas: 2}}
faults:
  - {name: dead, at: 14s..16s, action: power-loss, selector: primary, permanent: true}
operations:
  - {name: operator, at: 25s, do: promote-slave, selector: replica, role: ASYNC_MASTER, took: 1s}
expect:
  all:
    - {check: lost == 0, because: the slave's memory had every message that was answered SEND_OK}
    - elections == 1
  v43: &promoted
    - {check: writes_stopped in 13s..34s, because: "the operator acts 10 to 12 s after the crash and the boot takes 3 s; the route comes with the next poll, within 5 s; time-outs of 3 s"}
  v49: *promoted
  v53-in-sync-2:
    - {check: writes_stopped in 13s..45s, because: "likewise, but 5.x takes up to 12 s to shut down, and can register 10 s late"}
