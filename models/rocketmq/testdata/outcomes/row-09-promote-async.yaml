# row: 9
name: row-09-promote-async
title: ASYNC_MASTER is gone for good, its slave is promoted by hand
seed: 1
duration: 60s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 2, producerRate: 500, consumersPerTopic: 1}
systems:
  v43: {model: rocketmq, version: "4.3"}
  v49: {like: v43, version: "4.9"}
  v53: {like: v43, version: "5.3"}
  fresh-readers: {like: v49, streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{count: 2, rate: 500}], consumers: [{count: 1, start: drain}]}]}
faults:
  - {name: dead, at: 14s..16s, action: kill, selector: primary, permanent: true}
operations:
  - {name: operator, at: 25s, do: promote-slave, selector: replica, role: ASYNC_MASTER, took: 1s}
expect:
  all:
    - {check: writes_stopped in 13s..55s, because: "the operator acts 10 to 12 s after the crash and the restart takes up to 13 s; a producer may learn of the new master only at its next poll, up to 30 s later"}
    - {check: lost <= 70, because: "a caught-up slave is at most 100 ms and the way behind: 500/s x 0.1 s, and what the readers have not seen of it"}
    - {check: lost.stranded == lost, because: "only the dead master's disk has them"}
    - elections == 1
  fresh-readers:
    - {check: lost in 1..70, because: "nobody had read the tail: what the slave did not have is gone"}
