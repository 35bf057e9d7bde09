# row: Q6
name: row-Q06-disk-lost
title: One member's disk is lost; its node comes back empty and the member is filled again
duration: 50s
slo: 200ms # so that short interruptions count
streams:
  - name: q
    home: n1
    backlog: {messages: 500}
    producers: [{count: 2, rate: 100, at: n1}]
    consumers: [{at: n3, start: drain}]
systems:
  rabbitmq: {version: "3.13", nodes: 3, queue: {x-queue-type: quorum}}
faults:
  - {name: fire, at: 10s, duration: 5s, action: wipe, selector: n2}
expect:
  rabbitmq:
    - {check: violations == 0, because: no promise is broken}
    - {check: lost == 0, because: two members have everything}
    - {check: writes_stopped < 500ms, because: two of three members are there all the time}
