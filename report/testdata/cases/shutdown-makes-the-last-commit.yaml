# Busy consumers finish their polls and commit, so a rolling deployment costs rebalances and repeats nothing.
name: shutdown-makes-the-last-commit
duration: 150s
systems:
  kafka: {version: "2.8", coordination: zookeeper}
streams: [{name: t, partitions: 12, producers: [{rate: 100, keys: 500}], consumers: [{count: 6, process: 40ms}]}]
operations: [{at: 20s, do: restart-client, selector: consumers, took: 5s, pause: 3s}]
x-must:
  - {metric: duplicates, value: 0}
x-must-not:
  - {harm: duplicate}
