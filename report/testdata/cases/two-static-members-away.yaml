# Each partition waits for its own member.
name: two-static-members-away
duration: 30s
systems:
  kafka: {version: "3.9", coordination: kraft, consumer: {group.instance.id: pod}}
streams: [{name: orders, partitions: 3, producers: [{rate: 9, keys: 30}], consumers: [{count: 3}]}]
faults: [{at: 3s, action: pause, selector: consumer-1, duration: 25s}]
operations: [{at: 10s, do: restart-client, selector: consumer-2, took: 5s}]
x-must:
  - {side: read, kind: down, entry: resumed, rule: kafka.static-member, host: consumer-2, length: 4..6}
  - {side: read, kind: down, entry: resumed, rule: kafka.static-member, host: consumer-1, length: 24..26}
