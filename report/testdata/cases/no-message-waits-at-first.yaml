# Downtime that begins long after its fault says from when it is counted.
name: no-message-waits-at-first
duration: 70s
systems:
  kafka: {version: "4.1", topic: {replication.factor: 3, min.insync.replicas: 2}}
streams:
  - {name: t0, partitions: 3, producers: [{rate: 10}], consumers: [{count: 2}]}
faults: [{at: 10s, action: pause, selector: "group-coordinator(g)", duration: 20s}]
x-race:
  - {side: write, kind: down, from: 17..22}
x-must:
  - {side: write, kind: down, entry: resumed, from: 17..22, to: 30..31}
  - {event: resumed, text: "when the first message had to wait"}
