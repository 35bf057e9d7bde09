# A group that fails on every message makes no progress, although its offsets advance.
name: every-message-waits-for-a-retry
duration: 10s
drain: {quiet: 20s, limit: 20s}
systems: {rocketmq: {version: "4.9"}}
streams: [{name: t, producers: [{rate: 5}], consumers: [{process: 10ms, fail: 100%}]}]
x-must:
  - {side: read, kind: down, open: true}
  - {harm: waiting, status: retrying, count: 50, rule: harm.retry-pending}
x-must-not:
  - {blocker: unknown}
  - {harm: skipped}
