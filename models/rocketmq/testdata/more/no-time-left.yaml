name: no-time-left
title: A send that times out is not tried again
seed: 1
duration: 40s
systems:
  v49: {model: rocketmq, version: "4.9", brokerGroups: 2, slaves: 0, streams: [{name: t0, messageSize: 1KiB, partitions: 2, producers: [{rate: 1, send: sync}], consumers: [{}]}]}
  v53: {like: v49, version: "5.3"}
faults: [{name: stop, at: 10s, duration: 20s, action: pause, selector: master(a)}]
expect:
  all:
    - lost == 0
    - unknown in 3..7
    - {check: duplicates == 0, because: "only the paused master stores it, when it resumes"}
