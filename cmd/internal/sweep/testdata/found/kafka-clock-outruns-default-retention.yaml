# A clock that is ahead makes even the default retention delete new segments.
name: kafka-clock-outruns-default-retention
duration: 10s
systems:
  kafka: {version: "4.1", broker: {log.retention.check.interval.ms: 2000}}
streams:
  - {name: t, producers: [{rate: 10}], consumers: [{start: drain}]}
faults:
  - {at: 4s, action: clock-jump, selector: primary, by: 200h}
expect: {all: [lost > 0]}
