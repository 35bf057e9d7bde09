name: requeued-copy-finishes-first
seed: 6 # the producer's message reaches the paused consumer before its connection is closed
duration: 10m
systems:
  rabbitmq: {version: "3.12", nodes: 1}
streams:
  - name: tasks
    backlog: {messages: 1}
    producers: [{rate: 0.001}]
    consumers: [{count: 2, prefetch: 1, process: 4m, heartbeat: 60}]
faults:
  - {at: 1s, action: pause, selector: consumer-0, duration: 4m}
x-view: result
x-must:
  - {harm: duplicate, rule: [harm.missed-heartbeats, harm.paused], host: [consumer-0, n1]}
