# row: 68
name: row-68-all-masters
title: All masters lose power, the slaves live
seed: 1
duration: 230s
boot: {os: 5s}
systems:
  v49: {model: rocketmq, version: "4.9", brokerGroups: 2, streams: [{name: t0, messageSize: 1KiB, partitions: 2, backlog: {messages: 3000}, producers: [{count: 2, rate: 10}], consumers: [{count: 1, pullThresholdForQueue: 10, process: 60ms}]}]}
faults:
  - {name: rack, at: 5s, duration: 200s, action: power-loss, selector: primary(a)+primary(b)}
expect:
  v49:
    - {check: writes_stopped >= 205s, because: nobody is promoted}
    - {check: reads_stopped in 85s..200s, because: "a silent broker leaves the route 90 to 130 s after it went; 30 s to the poll, and a pull that hangs ends after 30 s"}
    - {check: lost <= 80, because: "10/s and 16 KiB of unflushed log each, of which the slaves have nearly all"}
