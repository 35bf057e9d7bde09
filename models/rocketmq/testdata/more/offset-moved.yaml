# The log lost its tail, and the consumer stands beyond what is left. It gives the queue up and takes it again from the offset that the broker says.
name: offset-moved
title: A consumer is put to another offset
seed: 4
duration: 120s
streams: [{name: t0, messageSize: 1KiB, partitions: 1, producers: [{rate: 20}], consumers: [{}]}]
systems:
  v49: {model: rocketmq, version: "4.9", slaves: 0, broker: {flushCommitLogLeastPages: 10000, flushCommitLogThoroughInterval: 60000}}
  v53: {like: v49, version: "5.3"}
faults:
  - {name: power, at: 30s, duration: 10s, action: power-loss, crash: all, selector: primary}
expect:
  v49:
    - {check: e2e_max in 10s..31s, because: "10 s until the queue is given up, and up to 20 s until the next rebalance"}
  v53:
    - {check: e2e_max <= 2s, because: "since 5.2 the queue is given up at once, and the rebalance begins at once"}
