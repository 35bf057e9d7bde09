# The coordinator stays down for longer than close() tries to commit, which here is less than the grace period.
name: shutdown-without-a-coordinator
duration: 60s
systems:
  kafka: {version: "3.9", coordination: kraft, broker: {offsets.topic.replication.factor: 1, offsets.topic.num.partitions: 1}, consumer: {request.timeout.ms: 20000}}
streams: [{name: t, partitions: 3, producers: [{rate: 20}], consumers: [{count: 1}]}]
faults: [{at: 8s, duration: 40s, action: kill, selector: broker-1}]
operations: [{at: 12s, do: restart-client, selector: consumers, took: 2s}]
x-view: result
x-race:
  - {harm: duplicate}
x-must:
  - {harm: duplicate, rule: [harm.commit-failed, harm.was-down, harm.shut-down], host: [consumer-0, broker-1]}
