# row: 42
name: row-42-queue-error
title: ConsumeQueues cannot be written for more than 30 s
seed: 1
duration: 90s
systems:
  long: {model: rocketmq, version: "4.9", slaves: 0, broker: {mappedFileSizeConsumeQueue: 2000}, streams: [{name: t0, messageSize: 1KiB, partitions: 1, producers: [{count: 1, rate: 50}], consumers: [{count: 1}]}]}
  short: {like: long}
faults:
  - {name: long, at: 10s, duration: 40s, action: disk-error, ops: [write], path: "store/consumequeue/*/*/*", error: EIO, selector: primary, systems: [long]}
  - {name: short, at: 10s, duration: 20s, action: disk-error, ops: [write], path: "store/consumequeue/*/*/*", error: EIO, selector: primary, systems: [short]}
operations:
  - {at: 70s, do: restart, selector: primary}
expect:
  all:
    - lost == 0
  long:
    - {check: writes_stopped in 31s..42s, because: "the queue's next file of 100 entries is due within 2 s; 30 tries a second apart, then LOGICS_QUEUE_ERROR until the restart at 70 s, 4 to 6 s of shutdown and 3 s of boot"}
    - {check: reads_stopped in 50s..95s, because: "what is not dispatched is invisible until the restart; clients greet the broker within 30 s of it"}
    - rejected >= 1000
  short:
    - {check: rejected <= 500, because: "the queue could be written again before the 30th try, so only the restart rejects sends"}
    - {check: reads_stopped in 18s..40s, because: "nothing is dispatched meanwhile"}
