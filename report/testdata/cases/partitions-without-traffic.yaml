# The share of an incident counts only the partitions in use.
name: partitions-without-traffic
duration: 80s
systems:
  kafka: {version: "4.2"}
streams: [{name: orders, partitions: 3, producers: [{rate: 100, keys: 4, metadata.max.age.ms: 10000}], consumers: [{count: 6, process: 25ms, metadata.max.age.ms: 30000}]}]
operations: [{at: 35s, do: add-partitions, topic: orders, partitions: 6}]
x-must:
  - {event: impaired, text: "of 5 partitions with traffic"}
