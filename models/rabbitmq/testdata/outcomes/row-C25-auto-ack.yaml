# row: C25
name: row-C25-auto-ack
title: The node of a consumer with automatic acknowledgement dies
duration: 30s
slo: 200ms # so that short interruptions count
network: {latency: 20ms, jitter: 1ms}
streams:
  - name: q
    home: n1
    producers: [{count: 1, rate: 300, at: n1}]
    consumers: [{at: n2, ack: auto}]
systems:
  rabbitmq: {version: "3.12", nodes: 3}
faults:
  - {name: crash, at: 10s..12s, duration: 8s, action: kill, selector: n2}
expect:
  rabbitmq:
    - {check: violations == 0, because: automatic acknowledgement promises nothing}
    - {check: lost in 1..260, because: "what was between the queue and the consumer: on the wire, and at most 200 unsent"}
    - {check: writes_stopped == 0s, because: the queue is healthy}
