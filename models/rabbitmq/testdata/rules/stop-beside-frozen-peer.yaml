# Source: rabbit_ff_controller:terminate, which does nothing in 3.12.14 and takes a global lock in 3.13.0
name: stop-beside-frozen-peer
title: A stopping node waits for a frozen peer only from 3.13
duration: 40s
drain: {quiet: 10s}
streams:
  - {name: t, home: n1, producers: [{rate: 10, at: n1}], consumers: [{count: 1, at: n1}]}
systems:
  v3-11: {model: rabbitmq, version: "3.11", nodes: 3}
  v3-12: {like: v3-11, version: "3.12"}
  v3-13: {like: v3-11, version: "3.13.0"}
faults:
  - {at: 2s, duration: 25s, action: pause, selector: n3}
  - {at: 4s, duration: 30s, action: stop, selector: n1}
expect:
  all: [violations == 0, lost == 0]
  v3-11: [{check: write_outage >= 29s, because: "n1 stops within a second of the signal at 4 s, and is down until 34 s"}]
  v3-12: [{check: write_outage >= 29s, because: "it takes no lock either"}]
  v3-13:
    - {check: acked >= 260, because: "n1 takes 10 messages a second until n3 resumes at 27 s"}
    - {check: write_outage >= 6s, because: "it is down from then until 34 s, and boots until the end of the load"}
