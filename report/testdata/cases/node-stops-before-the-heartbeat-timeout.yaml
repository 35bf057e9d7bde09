# The node's shutdown releases the messages, so the heartbeat setting decides nothing.
name: node-stops-before-the-heartbeat-timeout
duration: 150s
systems:
  rabbitmq: {version: "3.12", queue: {x-queue-type: quorum}}
streams:
  - {name: tasks, home: n1, producers: [{rate: 20, at: n1}], consumers: [{count: 4, at: n2, prefetch: 4, process: 150ms, heartbeat: 10}]}
faults:
  - {at: 20s, action: pause, selector: consumer-0, duration: 50s}
  - {at: 35s, action: stop, selector: n2, duration: 20s}
x-race:   # the critical path leads through the shutdown
  - {side: read, until: "n2 is shut down"}
x-must:
  - {side: read, kind: degraded, rule: rabbitmq.silent-consumer, until: "n2 is shut down"}
x-must-not:
  - {setting: consumer.heartbeat, unexpired: false}
