# Consumers without a partition add no capacity.
name: more-consumers-than-partitions
duration: 15s
systems: {kafka: {version: "4.1"}}
streams: [{name: t, partitions: 2, producers: [{rate: 100}], consumers: [{count: 4, process: 30ms}]}]
x-must:
  - {side: read, rule: [backlog.surplus-members, backlog.group-capacity], names: 67}
