name: auto-ack-beside-transient-messages
duration: 100s
systems:
  rabbitmq: {version: "3.12", nodes: 1}
streams:
  - name: tasks
    queue: {durable: true}
    producers: [{rate: 20, delivery_mode: 1}]
    consumers: [{count: 2, ack: auto, process: 150ms}]
faults:
  - {at: 30s, duration: 15s, action: client-crash, selector: consumers, mode: all}
  - {at: 40s, duration: 10s, action: stop, selector: n1}
