# The consumer crashes just after it has found a new coordinator. The interval of 5 s explains only 50 of about 200 duplicates.
name: commits-failed-before-the-crash
duration: 90s
streams:
  - {name: orders, partitions: 1, assignment: [[2]], producers: [{rate: 10}], consumers: [{count: 1}]}
systems:
  kafka: {version: "3.9", coordination: zookeeper, brokers: 3, topic: {replication.factor: 1}}
faults:
  - {at: 9s, duration: 70s, action: kill, selector: broker-1}
  - {at: 28s, duration: 2s, action: client-crash, selector: consumer-0}
x-must:
  - {harm: duplicate, rule: harm.commit-failed}
