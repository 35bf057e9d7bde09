# Once it is enabled, the partition waits for the periodic election.
name: unclean-election-enabled-at-runtime
duration: 70s
systems: {kafka: {version: "4.1", topic: {replication.factor: 2}}}
streams: [{name: t0, partitions: 1, producers: [{rate: 20}], consumers: [{count: 1}]}]
faults: [{at: 5s, duration: 15s, action: stop, selector: broker-2},{at: 15s, duration: 50s, action: kill, selector: broker-1}]
operations: [{at: 35s, do: set-config, name: t0, definition: {unclean.leader.election.enable: true}}]
x-must:
  - {side: write, rule: kafka.unclean-election-pending, setting: broker.unclean.leader.election.interval.ms}
