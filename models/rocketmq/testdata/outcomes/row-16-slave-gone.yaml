# row: 16, B4
name: row-16-slave-gone
title: An empty slave gets only the newest file of its ASYNC_MASTER
seed: 1
duration: 50s
slo: 200ms # so that short interruptions count
boot: {os: 1s}
systems:
  v49: {model: rocketmq, version: "4.9", broker: {mappedFileSizeCommitLog: 65536}, streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{count: 2, rate: 50}], consumers: [{count: 1, start: drain}]}]}
  v53: {like: v49, version: "5.3"}
  quirk-off: {like: v49, quirks: [-blank-slave-newest-file]}
faults:
  - {name: slave, at: 10s..11s, duration: 2s, action: wipe, selector: replica}
  - {name: master, at: 40s..41s, action: wipe, selector: primary, permanent: true}
operations:
  - {at: 42s, do: promote-slave, selector: replica, role: ASYNC_MASTER, took: 1s}
expect:
  all:
    - {check: writes_stopped == 0s, during: slave, because: nobody waits for the slave}
  v49:
    - {check: lost in 1200..1400, because: "50/s for the 10 to 11 s before, 6 s down and booting, 10 to 11 s until the first report, but for the newest file of up to 58 messages"}
  v53:
    - {check: lost in 950..1180, because: "as with 4.9, but the first report comes 5 to 6 s after the start"}
  quirk-off:
    - {check: lost <= 12, because: "all files were copied; at most 100 ms x 50/s and the way"}
