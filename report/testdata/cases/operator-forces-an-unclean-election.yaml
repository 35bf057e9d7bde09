# The setting forbids unclean elections, and no replica has lost its tail.
name: operator-forces-an-unclean-election
duration: 30s
boot: {kafka: 1s}
systems: {kafka: {version: "2.4", topic: {replication.factor: 2}, producer: {acks: all}}}
streams: [{name: t, producers: [{rate: 5}], consumers: [{count: 1, start: drain}]}]
faults: [{at: 2s, action: kill, selector: replica, duration: 12s}, {at: 12s, action: kill, selector: primary, permanent: true}]
operations: [{at: 22s, do: unclean-election, partition: t-0}]
x-must:
  - {harm: lost, cause: stranded, by: unclean-election, rule: harm.not-guaranteed}
x-must-not:
  - {text: "restarted with a shorter log"}
