# A consumer that may not reset its offset has met no corrupt record.
name: no-offset-reset-policy
duration: 70s
systems: {kafka: {version: "4.1", topic: {retention.ms: 5000, segment.ms: 2000}, broker: {log.retention.check.interval.ms: 1000}}}
streams: [{name: t0, partitions: 3, producers: [{rate: 20}], consumers: [{auto.offset.reset: none, start: 10s}]}]
x-must:
  - {side: read, rule: kafka.no-offset, setting: consumer.auto.offset.reset}
x-must-not:
  - {rule: kafka.invalid-checksum}
  - {rule: common.damaged-log}
