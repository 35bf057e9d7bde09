# No message counts as lost, but the log no longer has those that were consumed.
name: unclean-election-after-consumption
duration: 85s
systems:
  kafka: {version: "3.6", coordination: zookeeper, topic: {replication.factor: 2, unclean.leader.election.enable: true}, producer: {acks: all}}
streams:
  - {name: t0, producers: [{rate: 10}], consumers: [{count: 1}]}
faults: [{at: 10s, action: stop, selector: "broker-2", duration: 20s},{at: 25s, action: kill, selector: "broker-1", duration: 40s}]
x-must:
  - {harm: discarded, rule: harm.not-guaranteed, setting: topic.unclean.leader.election.enable=true}
  - {harm: discarded, count: 140..150, from: 9..11, to: 24..25}
x-must-not:
  - {harm: lost}
