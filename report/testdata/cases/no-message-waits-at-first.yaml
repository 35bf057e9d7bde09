# Downtime that begins long after its fault says from when it is counted.
name: no-message-waits-at-first
duration: 70s
systems:
  kafka: {version: "4.1", topic: {replication.factor: 3, min.insync.replicas: 2}}
streams:
  - {name: t0, partitions: 3, producers: [{rate: 10}], consumers: [{count: 2}]}
faults: [{at: 10s, action: pause, selector: "group-coordinator(g)", duration: 20s}]
x-says:
  - "11.5 s of downtime, counted from 18.5 s, when the first message had to wait"
