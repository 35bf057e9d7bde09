# The group's first assignment is written to the offsets topic, which waits for its dead follower as any topic does.
name: offsets-wait-for-a-follower
duration: 40s
systems:
  kafka: {version: "3.9", coordination: kraft, broker: {offsets.topic.num.partitions: 1, broker.session.timeout.ms: 18000}, producer: {acks: 1}}
streams: [{name: t, producers: [{rate: 5}], consumers: [{start: 3s}]}]
faults: [{at: 2s, duration: 30s, action: kill, selector: broker-3}]
x-view: result
x-race:
  - {side: read, rule: kafka.offsets-unwritable}
x-must:
  - {side: read, rule: [kafka.offsets-unwritable, kafka.failed-follower], host: broker-3, names: __consumer_offsets-0}
