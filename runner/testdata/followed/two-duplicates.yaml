name: two-duplicates
duration: 30s
systems:
  rabbitmq: {version: "4.2", queue: {x-queue-type: quorum}, producer: {confirms: true}}
streams:
  - name: orders
    home: n1
    producers: [{rate: 2, at: n2}]
    consumers: [{at: n1, process: 400ms, prefetch: 5}]
faults:
  - {at: 5200ms, action: kill, selector: n1, duration: 8s}
  - {at: 25200ms, action: reset, selector: consumer-0}
