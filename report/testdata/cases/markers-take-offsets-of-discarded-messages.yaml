# Transaction markers of the new leader replace messages too.
name: markers-take-offsets-of-discarded-messages
duration: 160s
systems:
  kafka: {version: "3.9", coordination: zookeeper, brokers: 4, assignment: [[1,2]], topic: {replication.factor: 2, min.insync.replicas: 1, unclean.leader.election.enable: true}}
streams:
  - {name: t, producers: [{rate: 30, transactional.id: tx}], consumers: [{count: 1, isolation.level: read_committed}]}
faults: [{at: 15s, action: stop, selector: broker-2, duration: 40s},{at: 50s, action: kill, selector: broker-1, duration: 60s}]
x-must:
  - {harm: discarded, by: unclean.leader.election.enable=true, count: 1020..1050}
