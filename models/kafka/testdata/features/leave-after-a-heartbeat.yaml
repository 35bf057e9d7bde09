name: leave-after-a-heartbeat
title: A consumer is stopped while its coordinator is frozen
lesson: >-
  Its last commit and a heartbeat reach the new coordinator together. close() waits for both, so that LeaveGroup is read.
duration: 90s
streams: [{name: t0, partitions: 3, producers: [{rate: 5}], consumers: [{count: 2, process: 30ms}]}]
systems:
  auto: {model: kafka, version: "4.1", broker: {offsets.topic.num.partitions: 3}}
faults: [{at: 5s, duration: 50s, action: pause, selector: group-coordinator(g)}]
operations: [{at: 7s, do: restart-client, selector: consumer-0}]
expect:
  all:
    - {check: read_outage < 45s, during: fault, because: "the group does not wait for a session of 45 s after the request timeout of 30 s"}
