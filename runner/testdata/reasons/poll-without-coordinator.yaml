name: poll-without-coordinator
duration: 15s
systems:
  kafka: {version: "3.9", coordination: kraft, broker: {offsets.topic.replication.factor: 1}}
streams:
  - {name: t, assignment: [[2, 3]], topic: {replication.factor: 2}, producers: [{rate: 10}], consumers: [{}]}
faults:
  - {at: 3s, action: stop, selector: group-coordinator(g)}
x-reasons:
  - "each poll() of consumer-0 spends its timeout of 1 s looking for the group coordinator"
