# The locks of a consumer that died are good for 60 s at the broker. Who takes over its queues tries with every rebalance.
name: orderly-takeover
title: one of two orderly consumers is killed
seed: 1
duration: 130s
streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{count: 1, rate: 40}], consumers: [{count: 2, orderly: true}]}]
systems:
  v49: {model: rocketmq, version: "4.9", slaves: 0}
  v53: {like: v49, version: "5.3"}
faults:
  - {name: kill, at: 10s..12s, duration: 100s, action: client-crash, selector: consumer-0}
expect:
  all: [lost == 0, reordered == 0]
  v49:
    - {check: read_outage in 39s..82s, because: "60 s after the last renewal, which was up to 20 s old, and until the next round, each 20 s"}
  v53:
    - {check: read_outage in 39s..63s, because: "a round that could not take over every queue is followed by another one a second later (#7644)"}
