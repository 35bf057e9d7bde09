# An offset reset comes between the lost commits and the rebalance.
name: commits-lost-with-the-power
duration: 140s
systems:
  kafka: {version: "0.10", topic: {unclean.leader.election.enable: false}, broker: {zookeeper.session.timeout.ms: 36000}}
streams: [{name: q, producers: [{rate: 100}], consumers: [{}]}]
faults: [{at: 25s, duration: 25s, action: power-loss, selector: broker-1+broker-3}, {at: 25s, duration: 10s, action: power-loss, selector: broker-2}]
x-view: result
x-race:
  - {harm: duplicate, host: broker-1}
x-must:
  - {harm: duplicate, rule: [harm.commit-lost, harm.lost-power], host: broker-1}
