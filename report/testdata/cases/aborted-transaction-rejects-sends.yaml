# The sends are rejected after the pause, and not because of it.
name: aborted-transaction-rejects-sends
duration: 30s
systems:
  kafka: {version: "3.9", coordination: kraft, producer: {transactional.id: tx, transaction.timeout.ms: 3000}}
streams: [{name: orders, producers: [{rate: 20}], consumers: [{count: 1}]}]
faults: [{at: 5.03s, action: pause, selector: producer-0, duration: 20s}]
x-must:
  - {harm: failed, status: PRODUCER_FENCED, rule: harm.client-rule}
x-must-not:
  - {harm: failed, rule: common.client-paused}
