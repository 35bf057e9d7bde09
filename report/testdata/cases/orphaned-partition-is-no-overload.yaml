# The messages of a dead consumer's partition do not overload the other one.
name: orphaned-partition-is-no-overload
duration: 90s
systems:
  kafka: {version: "2.4", topic: {replication.factor: 2}, producer: {acks: 1}}
streams:
  - {name: sms, partitions: 2, producers: [{rate: 80, route: each}], consumers: [{count: 2, ack: before, process: 20ms}]}
faults:
  - {at: 15s, action: delay, between: [broker-1, broker-2], latency: 400ms, duration: 20s}
  - {at: 25s, action: kill, selector: primary, duration: 20s}
  - {at: 36s, action: client-crash, selector: consumer-0, duration: 5s}
x-must:
  - {side: read, rule: backlog.after-downtime}
x-must-not:
  - {rule: backlog.overload}
  - {rule: backlog.local-overload}
