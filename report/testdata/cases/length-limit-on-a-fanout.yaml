# One queue of a fanout overflows while its consumer is down.
name: length-limit-on-a-fanout
duration: 90s
systems:
  rabbitmq: {version: "3.13", exchanges: ["ev:fanout"]}
streams: [{name: a, queue: {bindings: [ev]}, producers: [{rate: 40, exchange: ev}], consumers: [{group: a, process: 5ms, prefetch: 10}]}, {name: b, queue: {bindings: [ev], x-max-length: 200}, consumers: [{group: b, process: 10ms, prefetch: 10}]}]
faults: [{at: 15s, duration: 30s, action: client-crash, selector: consumer-1}]
x-must:
  - {harm: skipped, by: x-max-length, rule: harm.not-guaranteed, setting: queue.x-max-length=200}
  - {side: read, kind: down, entry: resumed, length: 29.5..30.5}
