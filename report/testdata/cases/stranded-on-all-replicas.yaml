# No election setting helps if every replica is down.
name: stranded-on-all-replicas
duration: 120s
systems:
  kafka: {version: "3.9", coordination: kraft, topic: {replication.factor: 3, min.insync.replicas: 2}}
streams: [{name: activity, messageSize: 16KiB, topic: {retention.ms: -1}, producers: [{rate: 50}], consumers: [{poison: [p0-300]}]}, {name: orders, producers: [{rate: 10}], consumers: [{group: o}]}]
disk: {capacity: 70MB}
x-must:
  - {harm: lost, rule: harm.keepers-down, host: [broker-1, broker-2, broker-3]}
x-must-not:
  - {names: unclean.leader.election.enable}
