# The producer waits for the first leader throughout the failover of the second.
name: stuck-through-a-second-failover
duration: 100s
systems:
  kafka: {version: "3.9", coordination: kraft, topic: {min.insync.replicas: 2}}
streams: [{name: ev, partitions: 3, producers: [{rate: 90, keys: 60}], consumers: [{count: 2}]}]
faults: [{at: 15s, action: pause, selector: "broker-1", duration: 25s},{at: 30s, action: pause, selector: "broker-2", duration: 25s},]
x-must:
  - {side: write, kind: down, rule: kafka.leader-not-fenced, host: broker-2}
  - {side: write, until: "broker-2 unfreezes"}
