# row: 27, B26
name: row-27-position-beyond-end
title: Consumers stand beyond the end of a log that lost its tail
seed: 1
duration: 100s
boot: {os: 1s}
systems:
  grown: {model: rocketmq, version: "4.9", slaves: 0, streams: [{name: t0, messageSize: 1KiB, partitions: 1, producers: [{count: 2, rate: [{from: 0s, rate: 300}, {from: 7s, rate: 20}]}], consumers: [{count: 1}]}]}
  not-grown: {like: grown, streams: [{name: t0, messageSize: 1KiB, partitions: 1, producers: [{count: 2, rate: [{from: 0s, rate: 300}, {from: 7s, rate: 1}]}], consumers: [{count: 1}]}]}
faults:
  - {name: power, at: 6.9s, duration: 2s, action: power-loss, selector: primary, crash: all}
expect:
  grown:
    - {check: skipped in 1..170, because: "offsets of a tail of at most 0.5 s x 300/s and 16 KiB are given out again, and the consumer had read them"}
    - {check: reads_stopped <= 40s, because: "30 s of a pull in vain and the heartbeat"}
  not-grown:
    - {check: skipped in 1..80, because: "the log is still short of the position: the consumer is moved to its end, past what was written since"}
