# With KIP-848, the other members move partitions meanwhile.
name: frozen-member-holds-only-its-own
duration: 110s
systems:
  kafka: {version: "4.2"}
streams: [{name: orders, partitions: 6, producers: [{rate: 60}], consumers: [{count: 3, process: 10ms, group.protocol: consumer}]}]
faults: [{at: 15s, duration: 60s, action: pause, selector: "consumer-0"}, ]
operations: [{at: 30s, do: restart-client, selector: consumer-1, took: 5s}]
x-race:
  - {side: read, kind: down, from: 29..36, length: ..11}
x-must:
  - {side: read, kind: down, rule: kafka.assignment-heartbeat, from: 29..36, length: ..11}
