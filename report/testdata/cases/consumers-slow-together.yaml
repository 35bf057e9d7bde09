# Two consumers that are slow at the same time are one cause.
name: consumers-slow-together
duration: 15s
streams: [{name: logs, partitions: 2, producers: [{rate: 40}], consumers: [{count: 4, process: 70ms}]}]
systems: {kafka: {version: "4.2"}}
x-must:
  - {side: read, rule: backlog.group-capacity, names: [2, 29]}
x-must-not:
  - {rule: backlog.capacity}
  - {rule: common.slow-consumer}
