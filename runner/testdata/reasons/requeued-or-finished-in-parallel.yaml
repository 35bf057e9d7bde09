name: requeued-or-finished-in-parallel
duration: 20s
systems:
  rabbitmq: {version: "4.1", nodes: 1}
streams: [{name: t, producers: [{rate: 20}], consumers: [{prefetch: 5, process: 20ms}, {prefetch: 5, process: 200ms}]}]
faults: [{at: 10s, duration: 5s, action: client-crash, selector: consumer-1}]
x-reasons:
  - "reordered: not-guaranteed: consumer-1 needs 200 ms for each message"
  - "reordered: client-down: consumer-1 crashed; its unacknowledged messages were requeued"
