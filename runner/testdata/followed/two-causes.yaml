name: two-causes
duration: 70s
systems:
  kafka: {version: "3.9", coordination: kraft, topic: {replication.factor: 2, min.insync.replicas: 1, unclean.leader.election.enable: true}}
streams:
  - {name: orders, producers: [{rate: 10}], consumers: [{start: 60s, auto.offset.reset: earliest}]}
faults: [{at: 10s, duration: 15s, action: stop, selector: broker-2}, {at: 22s, duration: 30s, action: disk-error, selector: broker-1}]
