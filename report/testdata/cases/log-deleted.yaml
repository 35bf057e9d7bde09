# The only log is deleted after its 80 messages were consumed. No machine loses power, and nothing is sent afterwards.
name: log-deleted
duration: 30s
streams: [{name: t0, partitions: 1, producers: [{rate: [{from: 0s, rate: 10}, {from: 8s, rate: 0}]}], consumers: [{}]}]
systems:
  kafka: {version: "4.1", brokers: 1, topic: {replication.factor: 1}, broker: {offsets.topic.num.partitions: 1, offsets.topic.replication.factor: 1}}
faults:
  - {at: 10s, duration: 5s, action: kill, selector: broker-1}
  - {at: 12s, action: disk-corrupt, selector: broker-1, what: delete, path: "*t0-0/*.log"}
x-view: report
x-must:
  - {harm: discarded, count: 80}
