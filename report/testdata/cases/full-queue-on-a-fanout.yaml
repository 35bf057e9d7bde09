name: full-queue-on-a-fanout
duration: 10s
systems: {rabbitmq: {version: "3.13", nodes: 1, exchanges: ["events:fanout"]}}
streams:
  - {name: live, queue: {bindings: [events]}, producers: [{rate: 10, exchange: events}], consumers: [{count: 1}]}
  - {name: forgotten, queue: {bindings: [events], x-max-length: 40, x-overflow: reject-publish}, consumers: [{start: drain}]}
x-must:
  - {side: write, rule: [client.fan-out, rabbitmq.length-limit], setting: queue.x-max-length, names: forgotten-0}
x-must-not:
  - {rule: wait.held-up}
