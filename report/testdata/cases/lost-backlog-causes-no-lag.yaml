# The old backlog was lost, so the lag comes from the producer's burst.
name: lost-backlog-causes-no-lag
duration: 80s
systems:
  rabbitmq: {version: "3.12", nodes: 1}
streams:
  - name: thumbs
    backlog: {messages: 2000}
    producers: [{rate: 30}]
    consumers: [{ack: auto, process: 20ms}]
faults:
  - {at: 15s, duration: 3s, action: reset, between: [producers+consumers, n1]}
x-must:
  - {side: read, rule: backlog.burst, host: consumer-0}
x-must-not:
  - {rule: backlog.after-downtime}
