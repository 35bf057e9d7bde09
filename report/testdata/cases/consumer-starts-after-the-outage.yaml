name: consumer-starts-after-the-outage
duration: 90s
systems:
  rabbitmq: {version: "3.8", policy: {ha-mode: exactly, ha-params: 2, ha-sync-mode: manual}}
streams:
  - {name: t0, partitions: 1, producers: [{rate: 30}], consumers: [{start: 70s}], backlog: {messages: 500}}
operations: [{at: 10s, do: restart, order: [n2, n3, n1], wait: ready, pause: 3s}]
x-must:
  - {side: write, kind: down, rule: rabbitmq.no-synchronised-mirror}
x-must-not:
  - {side: read}
  - {metric: reads_stopped, value: 1..}
