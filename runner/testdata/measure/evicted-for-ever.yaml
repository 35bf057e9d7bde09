# The consumer is evicted before each commit. It gets through its last new messages after the load, and then only repeats them.
name: evicted-for-ever
duration: 45s
drain: {limit: 90s}
streams:
  - name: orders
    partitions: 2
    backlog: {messages: 1000}
    producers: [{rate: 50, route: each}]
    consumers: [{process: 30ms, max.poll.interval.ms: 10000, max.poll.records: 500}]
systems: {kafka: {version: "4.4", brokers: 3}}
expect: {all: [read_outage > 30s, {check: read_downtime < 1000s, because: it has no end}]}
