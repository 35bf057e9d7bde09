name: slave-metadata
title: How old a slave's consumer offsets are depends on the version
seed: 1
duration: 150s   # the new master is up by 100 s; the consumer polls the route within 30 s, and rebalances within 20 s more
systems:
  v43: {model: rocketmq, version: "4.3", broker: {slaveReadEnable: true}, streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{count: 2, rate: 50}], consumers: [{count: 1}]}]}
  v49: {like: v43, version: "4.9"}
  v53: {like: v43, version: "5.3"}
faults:
  - {name: dead, at: 85s, action: kill, selector: broker-a-0, permanent: true}
  - {name: reader, at: 86s, duration: 4s, action: client-crash, selector: consumer-0}
operations:
  - {at: 87s, do: promote-slave, selector: broker-a-1, role: ASYNC_MASTER, took: 1s}
expect:
  all: [lost <= 10]
  v43: [{check: duplicates in 1..3300, because: "each 60 s, and 5 s of the client's commit, at 50/s"}]
  v49: [{check: duplicates in 1..770, because: "each 10 s, and 5 s of the client's commit, at 50/s"}]
  v53: [{check: duplicates in 1..3450, because: "each 63 s, and 5 s of the client's commit, at 50/s"}]
