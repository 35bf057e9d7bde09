name: poll-without-coordinator
duration: 15s
systems:
  kafka: {version: "3.9", coordination: kraft, broker: {offsets.topic.replication.factor: 1}}
streams:
  - {name: t, assignment: [[2, 3]], topic: {replication.factor: 2}, producers: [{rate: 10}], consumers: [{}]}
faults:
  - {at: 3s, action: stop, selector: group-coordinator(g)}
x-view: result
x-must:
  - {side: read, rule: [kafka.poll-seeks-coordinator, kafka.no-group-coordinator], host: consumer-0, setting: broker.offsets.topic.replication.factor}
