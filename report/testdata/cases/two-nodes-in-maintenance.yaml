# Both drained nodes are named.
name: two-nodes-in-maintenance
duration: 100s
systems:
  rabbitmq: {version: "3.13.2", queue: {x-queue-type: quorum}}
streams:
  - {name: t0, partitions: 1, producers: [{rate: 40}], consumers: [{count: 1}]}
operations:
  - {at: 10s, do: drain-node, node: n1}
  - {at: 30s, do: drain-node, node: n2}
  - {at: 50s, do: restart, order: [n2]}
  - {at: 80s, do: revive-node, node: n1}
x-must:
  - {side: write, rule: [rabbitmq.no-majority, rabbitmq.members-drained, common.members-unavailable], host: [n1, n2], names: 3}
