# A commit asks for the route if that has no master.
name: offset-commit-refreshes-route
duration: 90s
systems:
  rocketmq: {version: "4.9"}
streams: [{name: t0, partitions: 2, producers: [{rate: 10}], consumers: [{orderly: true}]}]
faults: [{at: 10s, duration: 45s, action: kill, selector: broker-a-0}]
x-race:
  - {side: read, rule: rocketmq.route-until-commit}
x-must:
  - {side: read, rule: rocketmq.route-until-commit, setting: consumer.persistConsumerOffsetInterval}
x-must-not:
  - {rule: rocketmq.lock-not-renewed}
