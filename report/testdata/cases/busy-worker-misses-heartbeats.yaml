# A connection that is closed for missed heartbeats is in the timeline.
name: busy-worker-misses-heartbeats
duration: 9m
systems:
  rabbitmq: {version: "3.12", nodes: 1}
streams:
  - name: tasks
    backlog: {messages: 1}
    producers: [{rate: 0.000001}]
    consumers:
      - {prefetch: 1, process: 4m, heartbeat: 60}
      - {prefetch: 1, process: 4m, heartbeat: 60, start: 5s}
faults:
  - {at: 1s, action: pause, selector: consumer-0, duration: 4m}
x-must:
  - {event: failure, text: "n1 closes the connection of consumer-0 after missed heartbeats"}
