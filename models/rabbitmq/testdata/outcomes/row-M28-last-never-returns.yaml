# row: M28
name: row-M28-last-never-returns
title: The node that stopped last does not come back; another one is booted by force after the operator forgets it
duration: 90s
streams:
  - name: q
    home: n1
    backlog: {messages: 1000}
    producers: [{count: 2, rate: 100}]
    consumers: [{start: drain}]
systems:
  rabbitmq: {version: "3.12", nodes: 3, policy: {ha-mode: all, ha-sync-mode: automatic}}
operations:
  - {at: 10s, do: stop, order: [n3, n2], wait: none, pause: 3s}
  - {at: 25s, do: forget-node, selector: n2, node: n1}
  - {at: 26s, do: force-boot, node: n2}
  - {at: 27s, do: start, order: [n2, n3], wait: none, pause: 10s}
faults:
  - {name: fire, at: 20s, action: kill, selector: n1, permanent: true}
expect:
  rabbitmq:
    - {check: lost in 600..1050, because: "the oldest mirror that is stopped becomes the queue, n3 or n2: it lacks what came after its stop, 7 or 10 s"}
    - {check: writes_stopped in 13s..33s, because: "until the operator starts that node, 7 or 17 s later, and 6.8 to 7.8 s of boot"}
