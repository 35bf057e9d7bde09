# What piles up in downtime that outlasts a lag is no cause of that lag.
name: pile-up-of-a-later-lag
duration: 100s
systems:
  rocketmq: {version: "4.9", mode: classic}
streams: [{name: ev, partitions: 2, producers: [{rate: 80, send: sync, keys: 50}], consumers: [{orderly: true, process: 20ms}, {count: 2, start: 35s, orderly: true, process: 20ms}]}]
operations: [{at: 25s, do: add-partitions, topic: ev, partitions: 6}]
x-must:
  - {side: read, rule: backlog.capacity, names: 50}
x-must-not:
  - {rule: backlog.after-downtime}
