# A deleted queue drops messages; the pause is the reconnection.
name: missing-queue-pauses-nothing
duration: 80s
slo: 100ms
systems:
  rabbitmq: {version: "3.12", exchanges: [ev:fanout]}
streams:
  - name: ws
    home: n1
    queue: {auto-delete: true, bindings: [ev]}
    producers: [{rate: 50, at: n2, exchange: ev}]
    consumers: [{count: 1, at: n1, prefetch: 20}]
operations:
  - {at: 20s, do: restart-client, selector: consumers, took: 15s}
faults:
  - {at: 25s, action: kill, selector: n2, duration: 20s}
x-race:
  - {side: write}
x-must:
  - {side: write, rule: rabbitmq.reconnecting, host: producer-0}
