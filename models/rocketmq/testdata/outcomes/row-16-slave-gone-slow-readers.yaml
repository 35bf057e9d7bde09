# row: 16
name: row-16-slave-gone-slow-readers
title: The slave dies that serves slow consumers
seed: 1
duration: 70s
slo: 200ms # so that short interruptions count
systems:
  redirected: {model: rocketmq, version: "4.9", broker: {slaveReadEnable: true, accessMessageInMemoryMaxRatio: 0}, streams: [{name: t0, messageSize: 1KiB, partitions: 2, backlog: {messages: 5000}, producers: [{count: 2, rate: 10}], consumers: [{count: 1, process: 20ms, pullThresholdForQueue: 10}]}]}
  not-redirected: {like: redirected, broker: {slaveReadEnable: false}}
faults:
  - {name: kill, at: 10s..11s, duration: 50s, action: kill, selector: replica}
expect:
  all:
    - {check: writes_stopped == 0s, because: nobody waits for the slave of an ASYNC_MASTER}
    - lost == 0
    - duplicates == 0
  redirected:
    - {check: reads_stopped in 300ms..33s, because: "consumers that are behind were sent to the slave; they go back to the master when the route is without it, after a poll of at most 30 s and a retry"}
  not-redirected:
    - {check: reads_stopped == 0s, because: they were at the master}
