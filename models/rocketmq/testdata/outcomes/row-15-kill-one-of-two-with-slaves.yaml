# row: 15
name: row-15-kill-one-of-two-with-slaves
title: Two groups with slaves, one master is killed
seed: 1
duration: 60s
systems:
  plain: {model: rocketmq, version: "4.9", brokerGroups: 2, streams: [{name: t0, messageSize: 1KiB, partitions: 2, backlog: {messages: 3000}, producers: [{count: 2, rate: 10}], consumers: [{count: 1, process: 20ms, pullThresholdForQueue: 10}]}]}
  keys: {like: plain, streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{count: 1, rate: 50, keys: 8, send: sync}], consumers: [{count: 1}]}]}
  order: {like: plain, streams: [{name: t0, messageSize: 1KiB, partitions: 2, topic: {order: true}, producers: [{count: 1, rate: 50, keys: 8, send: sync}], consumers: [{count: 1}]}]}
faults:
  - {name: kill, at: 5s..6s, duration: 40s, action: kill, selector: primary(a)}
expect:
  all: [lost == 0, elections == 0]
  plain:
    - {check: writes_stopped <= 1s, because: what fails at once is tried on the other group}
    - {check: reads_stopped <= 1s, because: the other group's queues go on}
    - {check: read_outage <= 34s, because: "the dead group's queues are read from its slave once the route is without the master, 30 s at the latest"}
    - {check: duplicates == 0, because: the queues do not change their owner}
  keys:
    - {check: rejected <= 800, because: "keys of the dead group, half of 50/s, fail for at most 30 s, until the route is polled; then the hash goes over the other group's queues alone"}
    - {check: writes_stopped <= 3100ms, because: "the keys of the other group go on, unless the only thread waits for a send that was in flight"}
  order:
    - {check: writes_stopped <= 3100ms, because: "the keys of the other group go on, unless the only thread waits for a send that was in flight"}
    - {check: rejected in 800..1400, because: "half of 50/s fail for 40 s, 3 s of boot and up to 30 s to the poll that brings the address back: an order topic keeps its queues, and a selector has one attempt"}
    - {check: reordered == 0, because: keys stay where they are}
