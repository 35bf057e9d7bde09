name: evicted-consumer
duration: 30s
systems:
  kafka:
    version: "4.1"
    consumer: {max.poll.interval.ms: 5000, max.poll.records: 10}
streams:
  - name: orders
    backlog: {messages: 8}
    producers: [{rate: 0}]
    consumers: [{count: 2, process: 1s, auto.offset.reset: earliest}]
