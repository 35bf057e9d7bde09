# A delay queue needs no clients.
name: poison-in-a-retry-cycle
duration: 120s
systems:
  rabbitmq: {version: "3.12"}
streams: [{name: pay, queue: {x-dead-letter-exchange: "", x-dead-letter-routing-key: retry-0}, producers: [{rate: 20}], consumers: [{poison: 30%, requeue: false, process: 20ms, prefetch: 10}]}, {name: retry, queue: {x-message-ttl: 10000, x-dead-letter-exchange: "", x-dead-letter-routing-key: pay-0}}]
x-must:
  - {side: read, rule: backlog.failing}
  - {harm: waiting, rule: harm.keeps-failing}
x-must-not:
  - {blocker: unknown}
  - {rule: common.slow-consumer}
