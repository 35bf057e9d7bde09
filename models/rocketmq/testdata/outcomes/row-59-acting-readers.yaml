# row: 59
name: row-59-acting-readers
title: The master comes back and its readers start anew, with a slave that acted for it and without
seed: 1
duration: 100s
systems:
  acting: {model: rocketmq, version: "5.3", mode: acting-master, broker: {slaveReadEnable: true}, streams: [{name: t0, messageSize: 1KiB, partitions: 2, backlog: {messages: 4000}, producers: [{count: 2, rate: 10}], consumers: [{count: 1, process: 20ms, pullThresholdForQueue: 10}]}]}
  classic: {like: acting, mode: classic}
faults:
  - {name: kill, at: 5s, duration: 40s, action: kill, selector: primary}
  - {name: reader, at: 46s, duration: 13s, action: client-crash, selector: consumer-0}  # until the master has registered, even if 10 s late
expect:
  all:
    - lost == 0
  acting:
    - {check: duplicates <= 400, because: "before it registers the master takes its slave's offsets, which miss at most 5 s of commits at 50/s"}
  classic:
    - {check: duplicates >= 400, because: "the returning master knows only what it was told before it died"}
