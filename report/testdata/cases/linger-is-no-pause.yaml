# The gaps between lingering batches are not caused by the operation.
name: linger-is-no-pause
duration: 80s
systems:
  kafka: {version: "4.1", producer: {linger.ms: 500}}
streams: [{name: t, partitions: 3, producers: [{rate: 30, keys: 5}], consumers: [{count: 3, process: 60ms}]}]
operations: [{at: 20s, do: add-partitions, topic: t, partitions: 6}]
x-must:
  - {metric: writes_stopped, value: 0}
x-must-not:
  - {side: write, kind: down}
