name: frozen-coordinator
title: The coordinator, which also leads a partition, freezes
lesson: >-
  The consumer learns of the new leader when its fetch times out after 30 s, even if it has given the coordinator up earlier.
  A blocking commit stops the other partitions for as long.
duration: 50s
streams:
  - name: t0
    partitions: 3
    producers: [{rate: 15, route: each, request.timeout.ms: 4000}]
    consumers: [{metadata.max.age.ms: 86400000}] # a periodic refresh would find the new leader by luck
systems:
  short-session: {model: kafka, version: "4.4", broker: {offsets.topic.num.partitions: 3}, consumer: {session.timeout.ms: 15000}}
  asynchronous: {like: short-session, consumer: {session.timeout.ms: 45000, enable.auto.commit: false}}
  blocking: {like: asynchronous, consumer: {sync.commits: true}}
faults: [{at: 5s, duration: 40s, action: pause, selector: group-coordinator(g)}]
expect:
  all:
    - {check: duplicates == 0, because: "the new coordinator is found before the session ends there"}
  short-session:
    - {check: read_outage in 29s..32s, because: "the new leader takes writes after 8 s to 14 s, but the fetch waits for request.timeout.ms"}
  asynchronous:
    - {check: reads_stopped < 1.1 * writes_stopped, because: "two partitions go on once the frozen broker is fenced"}
  blocking:
    - {check: reads_stopped in 29s..34s, because: "until the first request to the frozen coordinator times out, after 30 s to 33 s"}
