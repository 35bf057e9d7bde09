# row: 2
name: row-02-power-alone
title: One group without a slave, ASYNC_FLUSH, the machine loses power
seed: 1
duration: 40s
boot: {os: 5s}
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 2, producerRate: 400, consumersPerTopic: 1}
systems:
  all-lost: {model: rocketmq, version: "4.9", slaves: 0, streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{count: 2, rate: 400}], consumers: [{count: 1, start: drain}]}]}
  pages-lost: {like: all-lost}
  slow: {like: all-lost, streams: [{name: t0, messageSize: 1KiB, partitions: 1, producers: [{count: 1, rate: 1}], consumers: [{count: 1, start: drain}]}]}
  readers: {like: all-lost, streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{count: 2, rate: 400}], consumers: [{count: 1}]}]}
faults:
  - {name: power, at: 14s..16s, duration: 5s, action: power-loss, selector: primary, crash: all, systems: [all-lost, slow, readers]}
  - {name: holes, at: 14s..16s, duration: 5s, action: power-loss, selector: primary, crash: pages, systems: [pages-lost]}
expect:
  all-lost:
    - {check: lost in 1..240, because: "the flusher sleeps 500 ms and a sync takes 2 ms: at most 400/s x 0.5 s, and 16 KiB that it does not flush alone"}
    - lost.unsynced-page-cache == lost
    - {check: writes_stopped in 12.9s..19s, because: "5 s down, 5 s for the system, 3 s of boot; a send without an answer ends after 3 s and the next one connects"}
  pages-lost:
    - {check: lost <= 240, because: "a hole drops what lies behind it, but nothing before the last flush"}
    - {check: lost.process-buffer == 0, because: the process had handed over all of it}
    - {check: lost.unreplicated-tail == 0, because: nobody took over}
  slow:
    - {check: lost <= 14, because: fewer than 4 dirty pages wait for the flush of every 10 s; 14 messages fill them}
    - lost.unsynced-page-cache == lost
  readers:
    - {check: lost <= 12, because: "4.x consumers read what is not flushed, so that what they received is not lost with the disk; only what was appended within a turn of dispatch and a pull can be"}
