# The duplicates come from the expired session, not from automatic commits.
name: evicted-consumer-repeats
duration: 90s
systems:
  kafka: {version: "3.9", coordination: kraft, topic: {replication.factor: 3, min.insync.replicas: 2}}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 10}], consumers: [{count: 2}]}
faults: [{at: 10s, action: pause, selector: "consumer-0", duration: 60s}]
x-race:
  - {harm: duplicate, rule: harm.read-on}
x-must:
  - {harm: duplicate, rule: [harm.read-on, harm.session-expired, harm.paused], host: consumer-0}
x-must-not:
  - {harm: duplicate, setting: consumer.enable.auto.commit}
  - {rule: harm.before-auto-commit}
