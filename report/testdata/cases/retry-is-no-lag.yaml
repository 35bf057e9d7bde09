# The pause leaves 15 s of backlog at 20 messages/s, which is worked off at about 50 messages/s. The first retry's delay of 10 s is no part of that.
name: retry-is-no-lag
duration: 70s
systems: {rocketmq: {version: "4.9", brokerGroups: 1}}
streams: [{name: jobs, partitions: 4, producers: [{rate: 40, send: sync}], consumers: [{count: 2, process: 20ms, fail: 5%}]}]
faults: [{at: 15s, duration: 15s, action: pause, selector: consumer-1}]
x-race:   # a message of the backlog fails, and its retry comes after the backlog is gone
  - {side: read, kind: degraded, rule: rocketmq.retry-delay, from: ..40, to: 45..}
x-must:
  - {side: read, kind: lagging, length: 8..11}
x-must-not:
  - {side: read, kind: lagging, length: 11..}
