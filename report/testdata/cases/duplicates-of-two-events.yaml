name: duplicates-of-two-events
duration: 30s
systems:
  rabbitmq: {version: "3.12", policy: {ha-mode: all, ha-sync-mode: automatic}}
streams: [{name: t, home: n1, producers: [{rate: 20, at: n3}], consumers: [{prefetch: 5, process: 60ms, at: n2}]}]
faults: [{at: 8s, duration: 5s, action: kill, selector: n1}]
operations: [{at: 25s, do: close-connections, selector: n2}]
x-view: result
x-must:
  - {harm: duplicate, rule: rabbitmq.promoted}
  - {harm: duplicate, rule: harm.closed-by-operator, host: consumer-0}
