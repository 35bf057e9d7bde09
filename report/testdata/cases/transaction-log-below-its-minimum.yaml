# Neither the producer nor the timeout can end the transaction.
name: transaction-log-below-its-minimum
duration: 100s
systems: {kafka: {version: "3.6", coordination: kraft, producer: {transactional.id: tx, transaction.timeout.ms: 20000}, consumer: {isolation.level: read_committed}}}
streams: [{name: q, partitions: 2, producers: [{count: 2, rate: 100}], consumers: [{count: 1}]}]
faults: [{at: 10s, duration: 50s, action: disk-full, fill: 100%, selector: broker-1}, {at: 40s, duration: 50s, action: kill, selector: broker-2}]
x-view: result
x-race:
  - {side: read}
x-must:
  - {side: read, rule: kafka.transaction-cannot-end, setting: broker.transaction.state.log.min.isr}
