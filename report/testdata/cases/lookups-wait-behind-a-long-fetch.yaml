# A broker handles the requests of a connection one at a time.
name: lookups-wait-behind-a-long-fetch
duration: 70s
systems: {kafka: {version: "3.9", coordination: zookeeper}}
streams: [{name: t0, partitions: 3, producers: [{rate: 20}], consumers: [{fetch.min.bytes: 100000, fetch.max.wait.ms: 5000}]}]
faults: [{at: 10s, duration: 30s, action: stop, selector: broker-1}]
x-race:
  - {side: read, names: OffsetsForLeaderEpoch}
x-must:
  - {side: read, rule: kafka.behind-fetch, names: Metadata}
  - {side: read, rule: kafka.behind-fetch, names: OffsetsForLeaderEpoch}
x-must-not:
  - {side: read, rule: kafka.fetch-backoff}
  - {rule: kafka.retry-backoff}
