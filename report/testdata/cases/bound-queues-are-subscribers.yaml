# Queues of a fanout are subscribers of their own if their consumers are in different groups.
name: bound-queues-are-subscribers
duration: 90s
seed: 130
systems:
  rabbitmq: {version: "3.13", exchanges: [orders:fanout]}
streams:
  - {name: fulfil, home: n1, queue: {bindings: [orders]}, producers: [{rate: 20, exchange: orders, at: n1}], consumers: [{group: fulfil, prefetch: 20, process: 5ms, at: n1}]}
  - {name: audit, home: n2, queue: {bindings: [orders], x-max-length: 300, x-overflow: reject-publish}, consumers: [{group: audit, prefetch: 20, at: n3}]}
faults:
  - {at: 10s, duration: 50s, action: client-crash, selector: consumer-1}
  - {at: 35s, duration: 10s, action: stop, selector: n2}
x-must:
  - {side: read, kind: down, entry: resumed, length: 49..51, rule: client.only-consumer}
x-must-not:
  - {harm: duplicate}
