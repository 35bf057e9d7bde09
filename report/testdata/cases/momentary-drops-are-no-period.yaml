# One message is lost at each of three shutdowns.
name: momentary-drops-are-no-period
duration: 90s
systems:
  kafka: {version: "4.1", topic: {replication.factor: 1}, producer: {acks: 0}}
streams: [{name: t0, partitions: 3, producers: [{rate: 90, keys: 30}], consumers: [{count: 1}]}]
operations: [{at: 10s, do: restart, order: [broker-1, broker-2, broker-3], wait: ready, pause: 10s}]
x-must:
  - {harm: lost, by: acks=0, rule: harm.unnoticed}
x-must-not:
  - {side: read, kind: down}
  - {side: write, kind: down, length: 22..}
