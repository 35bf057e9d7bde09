# A connection that the node has just closed is not a dead one.
name: closed-by-maintenance-mode
duration: 100s
systems:
  rabbitmq: {version: "3.10", policy: {ha-mode: all, ha-sync-mode: automatic}}
streams:
  - {name: ev, producers: [{rate: 100, at: n1}], consumers: [{count: 2, prefetch: 20}]}
faults: [{at: 10s, duration: 50s, action: bandwidth, rate: 500Kbit, between: [n3, n1+n2]}]
operations: [{at: 30s, do: drain-node, node: n1}, {at: 70s, do: revive-node, node: n1}]
x-must:
  - {side: write, rule: rabbitmq.every-mirror}
x-must-not:
  - {rule: rabbitmq.dead-connection}
  - {rule: rabbitmq.heartbeats-off}
