# With a coordinator, the consumer would reset its position at once.
name: truncated-without-coordinator
duration: 130s
systems: {kafka: {version: "3.6", coordination: kraft}}
streams: [{name: t0, producers: [{rate: 80}], consumers: [{count: 1}, {group: batch, start: 100s, auto.offset.reset: earliest}]}]
faults: [{at: 10s, action: partition, between: [broker-1, broker-2+broker-3], port: replication, duration: 60s}, {at: 65s, action: kill, selector: broker-1, duration: 40s}]
operations: [{at: 85s, do: unclean-election, partition: t0-0}]
x-race:
  - {side: read, rule: kafka.reset-needs-coordinator}
x-must:
  - {side: read, rule: kafka.reset-needs-coordinator, setting: broker.unclean.leader.election.enable}
x-must-not:
  - {rule: kafka.position-beyond-end}
