# row: 34
name: row-34-one-nameserver
title: One of two NameServers is gone
seed: 1
duration: 80s
slo: 200ms # so that short interruptions count
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 2, producerRate: 100, consumersPerTopic: 1}
systems:
  v49: {model: rocketmq, version: "4.9"}
  v53: {like: v49, version: "5.3"}
faults:
  - {name: dead, at: 5s..30s, duration: 40s, action: power-loss, selector: namesrv-1, }
expect:
  all:
    - {check: writes_stopped == 0s, because: routes are cached and the other one answers}
    - reads_stopped == 0s
    - lost == 0
    - unknown == 0
