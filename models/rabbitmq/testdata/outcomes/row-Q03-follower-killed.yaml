# row: Q3
name: row-Q03-follower-killed
title: A follower's node is killed and comes back
duration: 40s
slo: 200ms # so that short interruptions count
streams:
  - name: q
    home: n1
    producers: [{count: 2, rate: 200, at: n1}]
    consumers: [{at: n3, prefetch: 20}]
systems:
  rabbitmq: {version: "3.13", nodes: 3, queue: {x-queue-type: quorum}}
faults:
  - {name: crash, at: 8s..10s, duration: 8s, action: kill, selector: n2}
expect:
  rabbitmq:
    - {check: violations == 0, because: nothing may go that no rule allows}
    - {check: lost == 0, because: two members have everything}
    - {check: writes_stopped < 200ms, because: the leader and the other follower are a majority}
    - {check: reads_stopped < 200ms, because: the leader serves}
    - {check: elections == 0, because: the leader stays}
    - {check: duplicates == 0, because: nobody has to ask again}
    - {check: nacked == 0, because: nothing is refused}
