name: unclean-election
duration: 30s
boot: {kafka: 5s}
streams: [{name: pay, producers: [{rate: 5}], consumers: [{start: drain}]}]
systems:
  kafka: {version: "2.4", brokers: 3, controller: broker-3, assignment: [[1, 2]], topic: {replication.factor: 2, unclean.leader.election.enable: true}, broker: {replica.lag.time.max.ms: 3000}, producer: {acks: all}}
faults:
  - {at: 3s, duration: 10s, action: stop, selector: broker-2}
  - {at: 10s, duration: 15s, action: kill, selector: broker-1}
