# Only superseded records are undelivered while the follower is frozen.
name: compacted-records-do-not-wait
duration: 120s
systems:
  kafka: {version: "4.1", topic: {min.insync.replicas: 2, cleanup.policy: compact, segment.ms: 10000}}
streams:
  - {name: t0, partitions: 2, producers: [{rate: 100, keys: 300}], consumers: [{start: 50s, auto.offset.reset: earliest, process: 5ms}]}
faults:
  - {at: 55s, duration: 20s, action: pause, selector: primary}
x-says:
  - "reads from t0-0 (1 of 2 partitions) resume"
x-never:
  - "reads from t0-1 (1 of 2 partitions) resume"
