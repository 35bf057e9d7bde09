name: auto-ack-ignores-prefetch
duration: 10s
systems:
  rabbitmq: {version: "4.2", nodes: 1}
streams:
  - {name: q, producers: [{rate: 20}], consumers: [{ack: auto, prefetch: 1, process: 200ms}, {ack: auto, prefetch: 1}]}
x-reasons:
  - "with ack: auto no prefetch limit applies"
