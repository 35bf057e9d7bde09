name: auto-ack-ignores-prefetch
duration: 10s
systems:
  rabbitmq: {version: "4.2", nodes: 1}
streams:
  - {name: q, producers: [{rate: 20}], consumers: [{ack: auto, prefetch: 1, process: 200ms}, {ack: auto, prefetch: 1}]}
x-view: result
x-must:
  - {side: read, rule: rabbitmq.prefetched-elsewhere, host: consumer-0, names: 200}
x-must-not:
  - {setting: consumer.prefetch}
