# A broker in its controlled shutdown is not down.
name: stopping-brokers-still-serve
duration: 90s
systems:
  kafka: {version: "0.10"}
streams: [{name: ev, partitions: 3,  producers: [{rate: 100, max.block.ms: 100, buffer.memory: 262144, missed: drop}], consumers: [{count: 1}]}]
faults: [{at: 15s, duration: 30s, action: stop, selector: brokers, mode: all},]
x-race:
  - {harm: failed, rule: kafka.stale-metadata}
x-must:
  - {harm: failed, rule: kafka.stale-metadata}
x-must-not:
  - {rule: kafka.known-brokers-down, from: ..30}   # the last shutdown ends at 31 s
