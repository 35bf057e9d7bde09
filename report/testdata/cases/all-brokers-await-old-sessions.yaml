# The brokers exit in turns, so one of them is always starting.
name: all-brokers-await-old-sessions
duration: 150s
systems:
  kafka: {version: "0.10", broker: {unclean.leader.election.enable: false, zookeeper.session.timeout.ms: 36000}}
streams:
  - {name: t0, partitions: 1, producers: [{rate: 50}], consumers: [{count: 1}]}
faults:
  - {at: 45s, action: power-loss, selector: broker-1, duration: 30s}
  - {at: 45s, action: power-loss, selector: broker-2, duration: 10s}
  - {at: 45s, action: power-loss, selector: broker-3, duration: 25s}
  - {at: 45s, action: power-loss, selector: zookeeper, mode: all, duration: 5s}
x-must:
  - {side: write, rule: kafka.old-session}
