# The group is new, so the power loss takes its only committed offsets.
name: offsets-lost
duration: 60s
streams: [{name: pay, producers: [{rate: 5}], consumers: [{group: new}]}]
systems:
  kafka: {version: "3.9", coordination: kraft, topic: {replication.factor: 3, min.insync.replicas: 2}, producer: {acks: all}}
faults:
  - {at: 5s, duration: 3s, action: power-loss, crash: all, selector: brokers, mode: all}
