# Retention deletes the records later, but the jump is what skips them.
name: reset-jumps-over-live-records
duration: 40s
systems:
  kafka: {version: "4.0", broker: {log.retention.check.interval.ms: 2000}, topic: {retention.bytes: 100000, segment.bytes: 1048576, segment.ms: 2000}}
streams: [{name: orders, producers: [{rate: 20}], consumers: [{group: live}, {group: slow, process: 200ms, max.poll.records: 10, max.partition.fetch.bytes: 20000}]}]
x-must:
  - {harm: skipped, by: auto.offset.reset=latest, rule: harm.not-guaranteed}
  - {harm: skipped, by: "retention.ms, retention.bytes"}
