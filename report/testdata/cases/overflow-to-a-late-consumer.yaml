# The dead-letter queue is not blamed on another queue's consumer.
name: overflow-to-a-late-consumer
duration: 80s
systems:
  rabbitmq: {version: "4.0", nodes: 1}
streams: [{name: t0, queue: {x-max-length: 500, x-dead-letter-exchange: "", x-dead-letter-routing-key: dlq-0}, partitions: 1, producers: [{rate: 50}], consumers: [{prefetch: 10, process: 5ms}]}, {name: dlq, queue: {x-message-ttl: 20000}, consumers: [{start: 55s}]}]
faults: [{at: 10s, duration: 40s, action: client-crash, selector: "consumer-0"}, ]
x-view: result
x-must:
  - {side: read, rule: common.client-down, host: consumer-0}
x-must-not:
  - {side: read, partition: dlq-0}
