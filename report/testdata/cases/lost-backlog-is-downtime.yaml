# Reads are down while the node is, although the whole backlog is lost with it.
name: lost-backlog-is-downtime
duration: 75s
systems: {rabbitmq: {version: "3.13", nodes: 1}}
streams: [{name: t, producers: [{rate: 10, confirms: false}], consumers: [{process: 160ms, prefetch: 10}]}]
faults: [{at: 10s, duration: 5s, action: power-loss, selector: n1}]
x-must:
  - {outage: read, length: 30..}
  - {side: write, kind: down, rule: rabbitmq.only-node}
