# row: C7
name: row-C07-disk-lost
title: The home's disk is lost for ever
duration: 40s
streams:
  - name: q
    home: n1
    backlog: {messages: 500}
    producers: [{count: 2, rate: 100, at: n2}]
    consumers: [{at: n3, start: drain}]
systems:
  rabbitmq: {version: "3.12", nodes: 3, broker: {net_ticktime: 4}}
faults:
  - {name: fire, at: 10s, action: wipe, selector: n1, permanent: true}
operations:
  - {at: 20s, do: delete-queue, queue: q-0, selector: n2}
  - {at: 21s, do: declare-queue, queue: q-0, selector: n2}
expect:
  rabbitmq:
    - {check: lost >= 1400, because: all contents were there only}
    - {check: writes_stopped in 10s..12s, because: until the operator deletes the queue and declares it anew; every publish is nacked}
    - {check: nacked >= 500, because: "its record stays, but nobody answers (3.11 and later)"}
