# row: C13
name: row-C13-consumer-link-cut
title: The link between a consumer's node and the home is cut in silence
duration: 45s
slo: 200ms # so that short interruptions count
drain: {quiet: 20s}
streams:
  - name: q
    home: n1
    producers: [{count: 1, rate: 100, at: n1, stay: true}]
    consumers:
      - {at: n1, stay: true, prefetch: 50}
      - {at: n2, stay: true, prefetch: 50}
systems:
  rabbitmq: {version: "3.12", nodes: 2, broker: {net_ticktime: 10}}
faults:
  - {name: cut, at: 10s..12s, duration: 25s, action: partition, between: [n1, n2]}
expect:
  rabbitmq:
    - {check: lost == 0, because: what the cut-off consumer had not acknowledged goes to the other one}
    - {check: redelivered in 20..60, because: at most its prefetch}
    - {check: writes_stopped == 0s, because: the home is not concerned}
    - {check: e2e_max in 9s..14s, because: "delivered into the cut, requeued when the link is given up: 10 to 12.5 s"}
