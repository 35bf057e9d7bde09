# The drain goes on while a redelivery is being processed.
name: consumer-timeout-loop
duration: 5s
systems:
  rabbitmq: {version: "3.12", nodes: 1, broker: {consumer_timeout: 90000}}
streams: [{name: orders, producers: [{rate: [{from: 0s, rate: 1}, {from: 1s, rate: 0}]}], consumers: [{count: 1, prefetch: 1, process: 150s}]}]
drain: {limit: 8m}
x-must:
  - {harm: duplicate, rule: rabbitmq.ack-timeout, count: 2}
  - {event: failure, text: "the first of 3 times"}
