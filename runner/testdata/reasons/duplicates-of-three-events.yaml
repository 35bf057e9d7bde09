name: duplicates-of-three-events
duration: 40s
systems:
  rabbitmq: {version: "3.12", policy: {ha-mode: all, ha-sync-mode: automatic}}
streams: [{name: t, home: n1, producers: [{rate: 20, at: n3}], consumers: [{prefetch: 5, process: 60ms, at: n2}]}]
faults: [{at: 8s, duration: 5s, action: kill, selector: n1}, {at: 30s, duration: 5s, action: kill, selector: n2}]
operations: [{at: 25s, do: close-connections, selector: n2}]
x-reasons:
  - "duplicate: redelivery: the mirror on"
  - "duplicate: reconnecting: an operator closed the connection of consumer-0"
  - "duplicate: server-down: consumer-0 lost its connection when n2 crashed"
