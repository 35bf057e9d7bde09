# row: 22
name: row-22-old-master-as-slave
title: The old master comes back as the slave of the promoted one, with a longer log
seed: 1
duration: 60s
systems:
  v49: {model: rocketmq, version: "4.9", streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{count: 2, rate: 100}], consumers: [{count: 1, start: drain}]}]}
  v53: {like: v49, version: "5.3"}
faults:
  - {name: dead, at: 8s..9s, action: kill, selector: broker-a-0, permanent: true}
operations:
  - {at: 12s, do: promote-slave, selector: broker-a-1, role: ASYNC_MASTER, took: 1s}
  - {at: 30s, do: start, selector: broker-a-0, settings: {brokerRole: SLAVE}, wait: none}
expect:
  all:
    - {check: lost <= 16, because: "the old master's tail of 100 ms x 100/s is gone, whether its disk has it or not"}
    - {check: lost.stranded == lost, because: only the old master's disk has it}
    - {check: split_brain == 0s, because: it came back as a slave}
    - {check: writes_stopped <= 32s, because: "until the operator has promoted the slave and the route was polled; the return of the old master stops nobody"}
