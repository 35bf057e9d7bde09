# row: 45, B5
name: row-45-fsync-fails
title: fsync returns EIO, then the machine loses power
seed: 1
duration: 40s
boot: {os: 1s}
systems:
  v49: {model: rocketmq, version: "4.9", slaves: 0, broker: {flushDiskType: SYNC_FLUSH}, streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{count: 2, rate: 50}], consumers: [{count: 1, start: drain}]}]}
  v533: {like: v49, version: "5.3.3"}
  v534: {like: v49, version: "5.3.4"}
  quirk-off: {like: v49, quirks: [-fsync-error-ignored]}
faults:
  - {name: eio, at: 5s, duration: 6s, action: disk-error, ops: [sync], error: EIO, selector: primary}
  - {name: power, at: 10s, duration: 3s, action: power-loss, selector: primary, crash: all}
expect:
  v49:
    - {check: lost.SEND_OK in 200..260, because: "50/s for 5 s were answered SEND_OK and never reached the disk (#2706)"}
    - {check: "send_status.FLUSH_DISK_TIMEOUT == 0", because: the error is logged and counts as done}
  v533:
    - {check: lost.SEND_OK in 200..260, because: "still so in 5.3.3"}
  v534:
    - {check: lost.SEND_OK == 0, because: "DefaultMappedFile.flush moves the flushed position only after a successful fsync (#9713)"}
    - {check: unknown >= 200, because: "GroupCommitService.doCommit of 5.x tries each flush 1,000 times, so 50 sends/s time out for 5 s"}
  quirk-off:
    - {check: lost.SEND_OK == 0, because: the flushed position stays}
    - {check: "send_status.FLUSH_DISK_TIMEOUT >= 100", because: the producers are told}
