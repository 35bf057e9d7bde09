# The downtime of one partition does not explain the lag of the others.
name: lag-beside-downtime-of-another-partition
duration: 70s
systems: {kafka: {version: "3.6", coordination: kraft, broker: {offsets.topic.replication.factor: 1}}}
streams: [{name: t, partitions: 3, producers: [{rate: 60}], consumers: [{count: 2, process: 2ms}]}]
faults: [{at: 15s, duration: 45s, action: kill, selector: group-coordinator(g)}]
x-must:
  - {side: read, kind: lagging, rule: kafka.poll-seeks-coordinator, host: consumer-0}
x-must-not:
  - {rule: backlog.capacity}
  - {rule: backlog.group-capacity}
