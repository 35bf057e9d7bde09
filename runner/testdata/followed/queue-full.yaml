name: queue-full
duration: 15s
systems:
  rabbitmq: {version: "4.2", nodes: 1, queue: {x-max-length: 3, x-overflow: reject-publish}, producer: {confirms: true}}
streams:
  - name: orders
    producers: [{rate: 2}]
    consumers: [{process: 2s, prefetch: 1}]
