# All queues are equally overloaded.
name: overloaded-after-scale-out
duration: 120s
systems:
  rocketmq: {version: "4.9", mode: classic}
streams: [{name: o, partitions: 4, producers: [{rate: 60}], consumers: [{count: 2, process: 100ms}, {count: 6, process: 100ms, start: 40s}]}]
x-must:
  - {side: read, rule: [backlog.overload, backlog.group-capacity], names: [60, 4, 40]}
x-must-not:
  - {rule: backlog.local-overload}
