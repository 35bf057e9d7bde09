name: keys-move-to-added-partitions
duration: 20s
systems: {kafka: {version: "3.9", coordination: kraft, producer: {metadata.max.age.ms: 1000}, consumer: {metadata.max.age.ms: 1000}}}
streams: [{name: t, partitions: 1, producers: [{rate: 20, keys: 6}], consumers: [{count: 2, process: 80ms, max.poll.records: 5}]}]
operations: [{at: 10s, do: add-partitions, topic: t, partitions: 2}]
x-view: result
x-must:
  - {harm: reordered, by: "added partitions", rule: harm.not-guaranteed}
