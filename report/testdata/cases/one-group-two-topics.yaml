name: one-group-two-topics
duration: 10s
drain: {quiet: 5s, limit: 10s}
systems:
  rocketmq: {version: "4.9", slaves: 0}
streams:
  - {name: a, partitions: 2, producers: [{rate: 4}], consumers: [{group: cid}]}
  - {name: b, partitions: 2, producers: [{rate: 4}], consumers: [{group: cid, start: 2s}]}
x-view: result
x-must:
  - {side: read, rule: rocketmq.topics-differ}
