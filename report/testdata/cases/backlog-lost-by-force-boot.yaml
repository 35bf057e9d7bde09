# The backlog waits from the shutdown on, although it is never delivered.
name: backlog-lost-by-force-boot
duration: 200s
systems:
  rabbitmq: {version: "3.8", policy: {ha-mode: all, ha-sync-mode: automatic}}
streams:
  - {name: t0, partitions: 1, producers: [{rate: 30}], consumers: [{process: 40ms, prefetch: 10}]}
faults:
  - {at: 15s, action: stop, selector: n1, duration: 25s}
  - {at: 20s, action: stop, selector: n2, duration: 120s}
  - {at: 25s, action: stop, selector: n3, duration: 130s}
  - {at: 98s, action: kill, selector: n1, duration: 4s}
operations:
  - {at: 100s, do: force-boot, node: n1}
x-must:
  - {outage: read, from: 24..26, length: 75..100}
