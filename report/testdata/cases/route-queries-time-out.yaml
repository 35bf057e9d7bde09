# A producer without a route does not wait for its next poll.
name: route-queries-time-out
duration: 90s
systems:
  rocketmq: {version: "4.3"}
streams: [{name: q, partitions: 4, producers: [{rate: 40, send: sync}], consumers: [{count: 1}]}]
faults: [{at: 10s, duration: 40s, action: delay, between: [producers, namesrv], latency: 2s}, ]
operations: [{at: 20s, do: restart-client, selector: producers, took: 3s}]
x-must:
  - {side: write, rule: rocketmq.route-query-timeout}
x-must-not:
  - {rule: rocketmq.route-lacks-master}
  - {rule: rocketmq.route-to-failed-broker}
  - {rule: rocketmq.route-to-former-master}
