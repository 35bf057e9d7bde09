# Back-offs that join into one outage do not hide the failover between them.
name: backoffs-around-a-failover
duration: 100s
seed: 3
systems:
  kafka: {version: "3.9", coordination: kraft}
streams: [{name: t, partitions: 2, producers: [{rate: 20}], consumers: [{count: 2, process: 30ms, fail: 5%, error.handler.max.retries: 3, error.handler.backoff.ms: 2000}]}]
faults: [{at: 30s, duration: 20s, action: kill, selector: broker-1}]
x-must:
  - {side: read, kind: down, entry: resumed, rule: kafka.leader-not-fenced, for: 5..11}
