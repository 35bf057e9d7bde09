# The other partitions catch up long before.
name: one-member-lags-for-good
duration: 400s
systems:
  kafka: {version: "2.6", topic: {replication.factor: 3}}
streams: [{name: t0, partitions: 4, backlog: {messages: 200}, producers: [{rate: 1, route: each}], consumers: [{count: 3, process: 1s, max.poll.records: 1, max.poll.interval.ms: 600000, auto.offset.reset: earliest}, {process: 90s, max.poll.records: 1, max.poll.interval.ms: 600000, auto.offset.reset: earliest}]}]
faults: [{at: 100s, action: client-crash, selector: consumer-0, duration: 10s}]
x-must:
  - {side: read, kind: lagging, open: true, partition: t0-3, partitions: 1}
