# Without the defect, the consumer would wait nearly as long for its subscription.
name: defect-hides-a-second-wait
duration: 130s
systems:
  rocketmq: {version: "4.9", brokerGroups: 2}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 50, send: sync, maxInFlight: 8}], consumers: [{count: 2}]}
operations: [{at: 10s, do: restart, order: [namesrv-1, namesrv-2, broker-a-0, broker-a-1, broker-b-0, broker-b-1], wait: ready, pause: 2s}]
x-race:
  - {side: read, rule: rocketmq.pull-on-closed-connection, host: consumer-1}
x-must:
  - {side: read, rule: rocketmq.pull-on-closed-connection, host: consumer-1, setting: consumer.consumerTimeoutMillisWhenSuspend}
