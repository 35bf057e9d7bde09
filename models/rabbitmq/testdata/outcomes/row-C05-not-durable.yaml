# row: C5
name: row-C05-not-durable
title: A queue that is not durable, its home dies
duration: 40s
streams:
  - name: q
    home: n1
    queue: {durable: false}
    backlog: {messages: 500}
    producers: [{count: 1, rate: 100, at: n1, declare: reconnect}]
    consumers: [{at: n3, start: drain}]
  - name: r
    home: n1
    queue: {durable: false}
    producers: [{count: 1, rate: 100, at: n2}]
    consumers: [{at: n3}]
systems:
  rabbitmq: {version: "3.12", nodes: 3}
  rabbitmq-mandatory: {like: rabbitmq, producer: {mandatory: true}}
faults:
  - {name: crash, at: 10s, duration: 10s, action: kill, selector: n1}
expect:
  all: [violations == 0]
  rabbitmq:
    - {check: lost of q >= 1400, because: the queue goes with its node and takes all its contents}
    - {check: writes_stopped of q < 1s, because: the client declares it anew on the next node}
    - {check: lost of r >= 2900, because: nobody declares this one again; what is published is unroutable and acknowledged}
  rabbitmq-mandatory:
    - {check: returned of r >= 2900, because: a mandatory message that matches no queue comes back}
