# The automatic commit was due, but the broker was down.
name: commit-was-due-before-crash
duration: 180s
systems:
  kafka: {version: "2.5", brokers: 1, topic: {replication.factor: 1}}
streams: [{name: q, partitions: 2, producers: [{rate: 50, }], consumers: [{count: 2, group.instance.id: app, session.timeout.ms: 90000}]}]
faults: [{at: 20s, duration: 15s, action: stop, selector: broker-1, },{at: 25s, permanent: true, action: client-crash, selector: consumer-1, },]
x-must:
  - {harm: duplicate, rule: [harm.commit-failed, harm.was-down], host: broker-1}
