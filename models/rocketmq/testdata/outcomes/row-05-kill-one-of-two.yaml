# row: 5
name: row-05-kill-one-of-two
title: Two groups without slaves, one is killed
seed: 1
duration: 70s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 4, producerRate: 200, consumersPerTopic: 1}
systems:
  v49: {model: rocketmq, version: "4.9", brokerGroups: 2, slaves: 0}
  v53: {like: v49, version: "5.3"}
  addressed: {like: v49, streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{count: 2, rate: 100, route: each}], consumers: [{count: 1}]}]}
faults:
  - {name: kill, at: 10s..12s, duration: 20s, action: kill, selector: primary(a)}
expect:
  all:
    - {check: writes_stopped <= 1s, because: the other group takes what fails at once}
    - lost == 0
    - {check: reads_stopped <= 1s, because: the other group's queues go on}
    - {check: unknown <= 4, because: at most one send per producer waits on the connection that closes}
  addressed:
    - {check: write_outage in 22.9s..54s, because: "20 s down and 3 s of boot, then a poll of the route within 30 s if the last one was without the group"}
  v53:
    - {check: unknown == 0, because: clients from 5.1.3 on fail such sends at once and try the other group}
