# The producer answers every check that has queued up, and each answer commits.
name: checks-queue-at-a-frozen-producer
duration: 120s
systems:
  rocketmq: {version: "4.9", broker: {transactionCheckMax: 2, transactionCheckInterval: 10000}}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 40, send: sync, maxInFlight: 4, sendMessageInTransaction: true, sendUnknownRate: 0.2}], consumers: [{count: 1}]}
faults:
  - {at: 25s, duration: 50s, action: pause, selector: producers}
x-must:
  - {harm: duplicate, by: transactionCheckInterval, rule: harm.not-guaranteed}
x-must-not:
  - {rule: rocketmq.retried-in-doubt}
  - {text: "a send that is retried"}
