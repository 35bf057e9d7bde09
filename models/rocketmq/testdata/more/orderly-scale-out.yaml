# A second orderly consumer gets two of four queues, of which the first one has fetched messages that it has not processed.
name: orderly-scale-out
title: A second orderly consumer joins
seed: 4
duration: 90s
streams: [{name: t0, messageSize: 1KiB, partitions: 4, backlog: {messages: 8000}, producers: [{rate: 50}], consumers: [{orderly: true, process: 9ms}, {orderly: true, process: 9ms, start: 30s}]}]
systems:
  v49: {model: rocketmq, version: "4.9"}
  v53: {like: v49, version: "5.3"}
expect:
  all: [lost == 0]
  v49:
    - {check: read_outage in 20s..41s, because: "the first consumer keeps the locks for another 20 s, and the second one tries with every rebalance, each 20 s"}
  v53:
    - {check: read_outage <= 2s, because: "since 5.2 the locks are given back at once"}
