# Causes use the present settings of a topic.
name: size-limit-lowered-at-runtime
duration: 20s
systems: {kafka: {version: "4.1"}}
streams: [{name: t0, partitions: 3, producers: [{rate: 20}], consumers: [{count: 1}]}]
operations: [{at: 10s, do: set-config, name: t0, definition: {max.message.bytes: 100}}]
x-must:
  - {side: write, rule: kafka.too-large-to-store, setting: topic.max.message.bytes=100}
