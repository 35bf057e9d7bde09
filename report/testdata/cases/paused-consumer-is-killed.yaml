# The crash ends the wait long before the brokers would.
name: paused-consumer-is-killed
duration: 120s
systems:
  rocketmq: {version: "4.3", mode: classic, brokerGroups: 2}
streams:
  - {name: t, partitions: 4, producers: [{rate: 60}], consumers: [{count: 3, process: 10ms}]}
faults:
  - {at: 60s, action: client-crash, selector: consumer-1, duration: 10s}
operations:
  - {at: 15s, do: pause-client, selector: consumer-1}
x-must:
  - {side: read, kind: down, rule: rocketmq.dead-member, length: ..60}
  - {side: read, until: "consumer-1 crashes"}
