# A consumer that only repeats messages makes no progress.
name: only-duplicates-is-downtime
duration: 30s
drain: {limit: 60s}
systems: {kafka: {version: "3.9", coordination: kraft, consumer: {max.poll.interval.ms: 6000}}}
streams: [{name: t, backlog: {messages: 200}, producers: [{rate: 2}], consumers: [{process: 100ms, max.poll.records: 100}]}]
x-must:
  - {side: read, kind: down, open: true, rule: kafka.poll-interval}
