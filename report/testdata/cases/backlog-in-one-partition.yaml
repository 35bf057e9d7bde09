# The capacity of the group is not available to one partition.
name: backlog-in-one-partition
duration: 100s
systems:
  kafka: {version: "3.9", coordination: kraft}
streams:
  - {name: e, partitions: 2, backlog: {messages: 600}, producers: [{rate: 12}], consumers: [{process: 100ms, auto.offset.reset: earliest}, {start: 15s, process: 100ms, auto.offset.reset: earliest}]}
x-race:
  - {side: read, rule: backlog.capacity}
x-must:
  - {side: read, rule: [backlog.initial, backlog.capacity], host: consumer-0, names: 10}
