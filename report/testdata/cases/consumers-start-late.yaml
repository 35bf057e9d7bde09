# The backlog is what arrived before the consumers started.
name: consumers-start-late
duration: 20s
systems: {rocketmq: {version: "4.9"}}
streams: [{name: t, partitions: 4, producers: [{rate: 50}], consumers: [{count: 2, process: 20ms, start: 10s, consumeFromWhere: CONSUME_FROM_FIRST_OFFSET}]}]
x-must:
  - {side: read, rule: backlog.late-start, names: 10.0}
