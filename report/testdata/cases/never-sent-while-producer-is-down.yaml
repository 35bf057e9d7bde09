# Each crash is over before a sample can see it.
name: never-sent-while-producer-is-down
duration: 120s
cpu: {memory: 1GiB}
systems:
  kafka: {version: "3.9", coordination: kraft, topic: {replication.factor: 3, min.insync.replicas: 2}}
streams:
  - {name: events, partitions: 3, producers: [{rate: 50}], consumers: [{count: 1}]}
  - {name: audit, partitions: 3, producers: [{rate: 20}], consumers: [{count: 1, group: a}]}
faults:
  - {at: 10s, duration: 100ms, every: 500ms, action: client-crash, selector: producer-1}
  - {at: 60s, action: memory, selector: brokers, mode: all, used: 99%}
x-must:
  - {harm: failed, rule: harm.producer-down, host: producer-1}
x-must-not:
  - {blocker: unknown}
