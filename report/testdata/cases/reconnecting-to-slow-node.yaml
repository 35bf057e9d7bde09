# A producer that is not connected does not wait for replication.
name: reconnecting-to-slow-node
duration: 110s
systems:
  rabbitmq: {version: "4.3", queue: {x-queue-type: stream}}
streams: [{name: q, partitions: 1, producers: [{rate: 60}], consumers: [{prefetch: 100}]}]
faults: [{at: 10s, duration: 60s, action: delay, selector: n3, latency: 700ms}, ]
operations: [{at: 20s, do: restart, order: [n1, n2, n3], wait: ready, pause: 5s}]
x-race:
  - {side: write, rule: rabbitmq.slow-reconnect}
x-must:
  - {side: write, rule: rabbitmq.slow-reconnect, host: producer-0}
x-must-not:
  - {rule: rabbitmq.dead-connection}
  - {rule: rabbitmq.heartbeats-off}
  - {names: net_ticktime}
