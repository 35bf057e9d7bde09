# Only superseded records are undelivered while the follower is frozen.
name: compacted-records-do-not-wait
duration: 120s
systems:
  kafka: {version: "4.1", topic: {min.insync.replicas: 2, cleanup.policy: compact, segment.ms: 10000}}
streams:
  - {name: t0, partitions: 2, producers: [{rate: 100, keys: 300}], consumers: [{start: 50s, auto.offset.reset: earliest, process: 5ms}]}
faults:
  - {at: 55s, duration: 20s, action: pause, selector: primary}
x-must:
  - {side: read, kind: down, entry: resumed, partition: t0-0, partitions: 1}
x-must-not:
  - {side: read, kind: down, partition: t0-1}
