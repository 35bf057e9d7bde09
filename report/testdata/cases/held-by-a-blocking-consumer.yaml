# The consumer that finishes the messages is not the one that held them up.
name: held-by-a-blocking-consumer
duration: 150s
systems:
  rabbitmq: {version: "3.7", nodes: 1}
streams: [{name: q, producers: [{rate: 10}], consumers: [{process: 40s, blocking: true, heartbeat: 10s, prefetch: 10}, {process: 20ms, prefetch: 10}]}]
x-must:
  - {side: read, rule: backlog.slow-holder, host: consumer-0}
x-must-not:
  - {rule: backlog.capacity}
  - {rule: backlog.group-capacity}
