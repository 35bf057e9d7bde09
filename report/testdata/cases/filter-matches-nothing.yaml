# A group does not wait for messages that it has not subscribed to.
name: filter-matches-nothing
duration: 10s
systems:
  rocketmq: {version: "4.9"}
streams:
  - {name: t0, producers: [{rate: 5, tags: a}], consumers: [{group: g-a, subExpression: a}, {group: g-b, subExpression: b}]}
x-must:
  - {event: harm, names: [50, g-b], text: "filtered out by the subscription"}
x-must-not:
  - {blocker: unknown}
  - {side: read, kind: down}
  - {harm: waiting}
