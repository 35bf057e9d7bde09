# The consumer has found the new coordinator before it crashes, so the old one's failure kept no commit back.
name: crash-after-the-coordinator-moved
duration: 75s
network: {latency: 50ms, jitter: 0ms}
streams:
  - name: orders
    partitions: 2
    producers: [{route: each, rate: [{from: 0s, rate: 0}, {from: 11527ms, rate: 50}, {from: 12s, rate: 0}]}]
    consumers: [{count: 3}]
systems:
  kafka: {version: "3.9", coordination: kraft, brokers: 2, controllers: 1, topic: {replication.factor: 2}}
faults:
  - {at: 3.5s, action: kill, selector: broker-2, permanent: true}
  - {at: 13s, action: client-crash, selector: consumer-0, permanent: true}
x-must:
  - {harm: duplicate, rule: harm.before-auto-commit}
x-must-not:
  - {harm: duplicate, rule: harm.commit-failed}
