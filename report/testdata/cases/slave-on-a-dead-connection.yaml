# The slave has not noticed that the master lost power.
name: slave-on-a-dead-connection
duration: 120s
systems: {rocketmq: {version: "4.9.1", broker: {brokerRole: SYNC_MASTER}}}
streams: [{name: t0, partitions: 4, producers: [{rate: 100, send: sync}], consumers: [{count: 1}, {group: audit, start: drain, consumeFromWhere: CONSUME_FROM_FIRST_OFFSET}]}]
faults: [{at: 20300ms, action: power-loss, crash: all, selector: broker-a-0, duration: 5s}]
x-race:
  - {harm: weak, rule: rocketmq.slave-dead-connection}
x-must:
  - {harm: weak, rule: rocketmq.slave-dead-connection, host: [broker-a-1, broker-a-0]}
