# The cause names both failures.
name: failed-broker-without-nameserver
duration: 120s
systems:
  rocketmq: {version: "4.9", brokerGroups: 2}
streams: [{name: t0, partitions: 4, producers: [{rate: 60, send: oneway}], consumers: [{count: 2}]}]
faults: [{at: 10s, duration: 60s, action: kill, selector: namesrv, mode: all}, {at: 25s, duration: 30s, action: stop, selector: broker-b-0}, ]
x-must:
  - {side: write, rule: rocketmq.route-frozen, host: broker-b-0}
