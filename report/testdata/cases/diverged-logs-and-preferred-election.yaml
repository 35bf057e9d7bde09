# No replica truncates the lost messages.
name: diverged-logs-and-preferred-election
duration: 90s
systems:
  kafka: {version: "0.10.2", topic: {replication.factor: 2}}
streams:
  - {name: t0, partitions: 1, producers: [{rate: 50, acks: 1}], consumers: [{auto.offset.reset: earliest}]}
faults: [{at: 10s, duration: 32s, action: kill, selector: broker-2}, {at: 40s, duration: 30s, action: power-loss, selector: broker-1}]
x-race:
  - {harm: lost}
x-must:
  - {harm: lost, rule: kafka.diverged, host: broker-2}
