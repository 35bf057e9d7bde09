# The fast consumer has nothing of that backlog until the eviction.
name: slow-member-then-takeover
duration: 120s
systems:
  kafka: {version: "3.6", coordination: kraft, consumer: {max.poll.interval.ms: 15000}}
streams: [{name: ev, partitions: 4, producers: [{keys: 100, rate: [{from: 0s, rate: 20},{from: 20s, rate: 120},{from: 60s, rate: 20}]}], consumers: [{process: 2ms},{process: 80ms}]}]
x-must:
  - {side: read, rule: backlog.capacity, host: consumer-1}
x-must-not:
  - {rule: backlog.group-capacity}
