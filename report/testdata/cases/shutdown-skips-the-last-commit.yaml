# The duplicates reach back to the last automatic commit, not to the last poll().
name: shutdown-skips-the-last-commit
duration: 150s
systems:
  kafka: {version: "2.8", coordination: zookeeper}
streams: [{name: t, partitions: 12, producers: [{rate: 100, keys: 500}], consumers: [{count: 6, process: 40ms}]}]
operations: [{at: 20s, do: restart-client, selector: consumers, took: 5s, pause: 3s}]
x-must:
  - {harm: duplicate, rule: harm.before-auto-commit, setting: consumer.auto.commit.interval.ms=5000}
x-must-not:
  - {rule: harm.uncommitted}
