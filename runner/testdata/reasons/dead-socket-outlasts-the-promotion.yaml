name: dead-socket-outlasts-the-promotion
duration: 30s
systems:
  rabbitmq: {version: "3.12", broker: {net_ticktime: 8}, policy: {ha-mode: all}}
streams:
  - {name: q, home: n1, producers: [{rate: 5, at: n1, heartbeat: 15s}]}
faults:
  - {at: 3s, action: power-loss, selector: n1}
x-reasons:
  - "write: dead-connection: producer-0 keeps using its dead connection to n1"
  - "producer.heartbeat=15"
