# Each connection has its own timeout.
name: two-dropped-connections
duration: 420s
systems:
  kafka: {version: "3.9", coordination: kraft, topic: {replication.factor: 3, min.insync.replicas: 2}}
streams: [{name: t0, partitions: 2, producers: [{rate: [{from: 0s, rate: 20}, {from: 20s, rate: 0}, {from: 280s, rate: 20}], idleTimeout: 240s, delivery.timeout.ms: 30000, request.timeout.ms: 25000}], consumers: [{idleTimeout: 240s}]}]
x-must:
  - {side: write, kind: down, rule: common.idle-connection-dropped, length: 25..26}
  - {event: resumed, names: request.timeout.ms=25000}
