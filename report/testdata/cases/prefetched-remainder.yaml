# One consumer idles while the other holds all remaining messages.
name: prefetched-remainder
duration: 200s
systems:
  rabbitmq: {version: "3.12", broker: {consumer_timeout: 60000}}
streams:
  - name: celery
    backlog: {messages: 300}
    producers: [{rate: 1}]
    consumers: [{count: 2, prefetch: 200, process: 1s}]
x-says:
  - "are idle for up to 101.9 s each, while another consumer has prefetched the waiting messages (prefetch=200)"
