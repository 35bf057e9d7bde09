# The capacity of the fast members does not help its partition.
name: one-slow-member-with-a-backlog
duration: 180s
systems: {kafka: {version: "3.9", coordination: kraft, consumer: {max.poll.interval.ms: 30000, auto.offset.reset: earliest}}}
streams: [{name: t, partitions: 4, backlog: {messages: 3000}, producers: [{rate: 40, keys: 100}], consumers: [{count: 3, process: 5ms}, {process: 70ms}]}]
x-must:
  - {side: read, rule: backlog.capacity, host: consumer-3, names: 14}
x-must-not:
  - {rule: backlog.group-capacity, host: consumer-3}
  - {rule: backlog.group-capacity, length: 10..}
