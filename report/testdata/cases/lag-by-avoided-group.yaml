# A consumer is overloaded only because the producer avoids the other broker group.
name: lag-by-avoided-group
duration: 120s
systems: {rocketmq: {version: '5.3', mode: acting-master, brokerGroups: 2}}
streams: [{name: t0, partitions: 4, producers: [{rate: 60, send: sync}], consumers: [{count: 2, orderly: true, process: 20ms}]}]
operations: [{at: 37s, do: restart, order: [broker-a-0], wait: ready}]
x-race:
  - {side: read, rule: backlog.local-overload}
x-must:
  - {side: read, rule: [backlog.local-overload, backlog.capacity], host: consumer-1}
