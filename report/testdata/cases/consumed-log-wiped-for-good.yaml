# The only replica never returns.
name: consumed-log-wiped-for-good
duration: 30s
streams: [{name: o, partitions: 1, producers: [{rate: [{from: 0s, rate: 5}, {from: 4s, rate: 0}]}], consumers: [{count: 1}]}]
systems:
  kafka: {version: "4.1", brokers: 1, topic: {replication.factor: 1}}
  rocketmq: {version: "4.9", slaves: 0}
  rabbitmq: {version: "3.13", nodes: 1, queue: {x-queue-type: stream}, consumer: {prefetch: 100}}
faults:
  - {at: 12s, selector: primary, action: wipe, permanent: true}
x-must:
  - {system: kafka, harm: discarded, count: 20, rule: harm.disk-lost, host: broker-1}
  - {system: rocketmq, harm: discarded, count: 20, rule: harm.disk-lost, host: broker-a-0}
  - {system: rabbitmq, harm: discarded, count: 20, rule: harm.disk-lost, host: n1}
