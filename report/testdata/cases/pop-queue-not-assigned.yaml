# The producer finds the restarted broker before the consumers do.
name: pop-queue-not-assigned
duration: 120s
systems:
  rocketmq: {version: "5.3", mode: classic, brokerGroups: 2, slaves: 0, broker: {defaultMessageRequestMode: POP}, consumer: {clientRebalance: false}}
streams:
  - {name: orders, partitions: 4, producers: [{rate: 60, send: sync, maxInFlight: 8}], consumers: [{count: 2, process: 10ms}]}
faults:
  - {at: 25s, duration: 20s, action: kill, selector: "broker-a-0"}
operations:
  - {at: 15s, do: wipe-write-perm, group: a}
x-race:   # the producer polls the route first
  - {side: read, kind: down}
x-must:
  - {side: read, rule: rocketmq.pop-unassigned}
x-must-not:
  - {blocker: unknown}
