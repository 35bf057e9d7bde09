# One member is drained and another is down.
name: drained-member-does-not-vote
duration: 100s
systems:
  rabbitmq: {version: "4.2", queue: {x-queue-type: quorum}}
streams:
  - {name: orders, partitions: 1, producers: [{count: 2, rate: 60, at: n3}], consumers: [{count: 2, prefetch: 20}]}
faults:
  - {at: 25s, duration: 30s, action: power-loss, selector: primary}
operations:
  - {at: 10s, do: drain-node, node: n1}
  - {at: 80s, do: revive-node, node: n1}
x-view: result
x-must:
  - {side: write, rule: rabbitmq.members-drained, host: n1}
