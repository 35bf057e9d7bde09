# A client's timer does not end the master's wait for its slave.
name: poll-coincides-with-slave-report
duration: 120s
systems:
  rocketmq: {version: "4.9", mode: classic, brokerGroups: 2, broker: {brokerRole: SYNC_MASTER}}
streams: [{name: t0, partitions: 4, producers: [{rate: 50, send: sync}], consumers: [{count: 2}]}]
operations: [{at: 10s, do: restart, order: [broker-a-0, broker-a-1, broker-b-0, broker-b-1], wait: ready, pause: 3s}]
x-must:
  - {side: write, rule: rocketmq.slave-not-reported, host: broker-b-1}
x-must-not:
  - {side: write, until: "next polled"}
