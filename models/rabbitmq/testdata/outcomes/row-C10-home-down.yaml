# row: C10, C11, C11m, C12
name: row-C10-home-down
title: The home is down for 20 s, publishers are elsewhere, in four versions
duration: 50s
streams:
  - name: q
    home: n1
    producers: [{count: 2, rate: 200, at: n2}]
    consumers: [{at: n2}]
systems:
  rabbitmq-3.7: {model: rabbitmq, version: "3.7", nodes: 3}
  rabbitmq-3.10: {model: rabbitmq, version: "3.10", nodes: 3}
  rabbitmq-mandatory: {model: rabbitmq, version: "3.10", nodes: 3, producer: {mandatory: true}}
  rabbitmq-3.12: {model: rabbitmq, version: "3.12", nodes: 3}
faults:
  - {name: crash, at: 10s, duration: 12s, action: kill, selector: home(q)}
expect:
  all: [violations == 0]
  rabbitmq-3.7:
    - {check: nacked == 0, because: "up to 3.7 the death of the only copy acknowledges what was in flight (PR 1893)"}
    - {check: lost in 3700..4100, because: "200/s for the 18.8 to 19.8 s until the queue is registered again"}
    - {check: writes_stopped < 1s, because: everything is acknowledged}
  rabbitmq-3.10:
    - {check: nacked in 1..20, because: "what was in flight, and until the record was removed"}
    - {check: lost.acked-while-home-down in 3700..4100, because: the queue is in no routing table}
    - {check: writes_stopped < 1s, because: unroutable is acknowledged}
  rabbitmq-mandatory:
    - {check: lost == 0, because: what comes back is not lost}
    - {check: returned in 3700..4100, because: each publish is returned before its ack}
  rabbitmq-3.12:
    - {check: lost == 0, because: "the record stays (7de31d8697), so every publish is nacked"}
    - {check: nacked in 3700..4100, because: "200/s for 18.8 to 19.8 s"}
    - {check: late_deliveries == 0, because: nothing that waits is acknowledged}
