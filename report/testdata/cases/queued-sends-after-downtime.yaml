# Degraded writes include the sends that queued up in the downtime.
name: queued-sends-after-downtime
duration: 150s
systems:
  rabbitmq: {version: "3.10.7", policy: {ha-mode: all, ha-sync-mode: automatic}}
streams:
  - {name: t0, producers: [{rate: 50, send: sync, heartbeat: 15s, at: n1}], consumers: [{blocking: true, heartbeat: 15s, prefetch: 1, process: 5ms, at: n2}]}
faults:
  - {at: 20s, duration: 80s, action: power-loss, selector: n1}
x-must:
  - {side: write, kind: degraded, rule: client.producer-catching-up, wait: 45..76}
