# Overload explains the lag, but not the messages that wait longest.
name: requeued-behind-prefetch
duration: 120s
systems:
  rabbitmq: {version: "3.11", nodes: 1}
streams:
  - {name: ev, partitions: 1, producers: [{rate: 30}], consumers: [{count: 2, prefetch: 200, process: 80ms, fail: 5%}]}
operations: [{at: 30s, do: close-connections, node: n1}, {at: 60s, do: close-connections, node: n1}]
x-must:
  - {side: read, rule: rabbitmq.requeued-behind}
