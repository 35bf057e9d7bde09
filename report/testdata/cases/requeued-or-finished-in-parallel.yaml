name: requeued-or-finished-in-parallel
duration: 20s
systems:
  rabbitmq: {version: "4.1", nodes: 1}
streams: [{name: t, producers: [{rate: 20}], consumers: [{prefetch: 5, process: 20ms}, {prefetch: 5, process: 200ms}]}]
faults: [{at: 10s, duration: 5s, action: client-crash, selector: consumer-1}]
x-view: result
x-must:
  - {harm: reordered, rule: harm.slower-consumer, host: consumer-1, names: 200}
  - {harm: reordered, rule: harm.requeued, host: consumer-1}
