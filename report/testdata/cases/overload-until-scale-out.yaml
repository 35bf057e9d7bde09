# The overload ends when more consumers join.
name: overload-until-scale-out
duration: 90s
systems:
  kafka: {version: "4.1", assignment: [[1, 2, 3], [2, 3, 1], [3, 1, 2]], consumer: {partition.assignment.strategy: CooperativeStickyAssignor}}
streams: [{name: t, partitions: 6, producers: [{rate: 60}], consumers: [{count: 1, process: 25ms}, {count: 2, process: 25ms, start: 30s}]}]
faults: [{at: 28s, duration: 15s, action: stop, selector: broker-2}]
x-must:
  - {side: read, rule: [backlog.overload, backlog.capacity], host: consumer-0, names: [60, 40]}
