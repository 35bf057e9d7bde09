# row: 30, B13
name: row-30-orderly
title: Orderly consumption without the master
seed: 1
duration: 130s
systems:
  orderly: {model: rocketmq, version: "4.9", streams: [{name: t0, messageSize: 1KiB, partitions: 2, backlog: {messages: 6000}, producers: [{count: 2, rate: 2}], consumers: [{count: 1, process: 20ms, pullThresholdForQueue: 10, orderly: true}]}]}
  quirk-off: {like: orderly, quirks: [-orderly-needs-master]}
faults:
  - {name: kill, at: 5s, duration: 80s, action: kill, selector: primary}
expect:
  all: [lost == 0, reordered == 0]
  orderly:
    - {check: reads_stopped in 48s..105s, because: "locks are good for 30 s and come from the master alone; it is away for 83 s, and the next renewal is at most 20 s later"}
  quirk-off:
    - {check: reads_stopped <= 34s, because: "the slave gives locks too: only the poll of the route takes time"}
