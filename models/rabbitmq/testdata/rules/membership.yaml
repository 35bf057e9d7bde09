# Source: rabbit_quorum_queue.erl
name: membership
title: Members are added to quorum queues and removed, the leader's among them; nodes are reset and join again; then a node dies
duration: 40s
drain: {quiet: 10s}
streams: [{name: q, home: n1, backlog: {messages: 500}, producers: [{rate: 60, at: n2, stay: true}], consumers: [{at: n2, stay: true, start: drain}]}]
systems:
  one-member: {model: rabbitmq, version: "3.12", nodes: 4, queue: {x-queue-type: quorum, x-quorum-initial-group-size: 1}}
  grown: {like: one-member}
  leader-removed: {like: one-member, queue: {x-quorum-initial-group-size: 3}}
  reset: {like: leader-removed}
  mirrored-reset: {model: rabbitmq, version: "3.12", nodes: 4, policy: {ha-mode: all, ha-sync-mode: automatic}}
operations:
  - {at: 4s, do: grow, queue: q, node: n2, systems: [grown]}
  - {at: 4s, do: grow, queue: q, node: n3, systems: [grown]}
  - {at: 6s, do: grow, queue: q, node: n3, systems: [grown], must: fail}
  - {at: 4s, do: shrink, queue: q, node: n1, systems: [leader-removed]}
  - {at: 6s, do: shrink, queue: q, node: n1, systems: [leader-removed], must: fail}
  - {at: 4s, do: reset-node, node: n1, systems: [reset, mirrored-reset]}
  - {at: 6s, do: sync-queue, queue: q, systems: [grown], must: fail}
faults:
  - {name: crash, at: 25s, duration: 8s, action: kill, selector: n1}
expect:
  all: [violations == 0, lost == 0]
  one-member: [{check: writes_stopped >= 14s, because: the only member was there}]
  grown: [{check: writes_stopped < 1s, because: two of three go on}]
  leader-removed: [{check: writes_stopped < 1s, because: "the others elect a leader at once, and n1 has no member any more"}]
  reset: [{check: writes_stopped < 1s, because: two members go on}]
  mirrored-reset: [{check: writes_stopped < 2s, because: a mirror takes over}]
