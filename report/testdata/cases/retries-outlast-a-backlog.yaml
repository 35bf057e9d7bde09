# Retry delays are no part of lag.
name: retries-outlast-a-backlog
duration: 120s
systems: {rocketmq: {version: "4.3", brokerGroups: 2}}
streams: [{name: t0, partitions: 2, producers: [{rate: 40, send: sync}], consumers: [{count: 2, process: 20ms, fail: 10%}]}]
faults: [{at: 30s, action: stop, selector: master(b), duration: 50s}]
x-race:   # the retry topic gets its consumer so late that the retries in it cause lag
  - {side: read, kind: lagging, from: ..80}
x-must:
  - {side: read, kind: lagging, rule: backlog.waste}
x-must-not:
  - {side: read, kind: lagging, length: 120..}
  - {side: read, kind: lagging, rule: rocketmq.retry-delay}
