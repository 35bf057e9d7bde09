# Retried messages still wait after the burst has been worked off.
name: retries-outlast-a-burst
duration: 120s
systems:
  rocketmq: {version: "4.9", mode: dledger}
streams:
  - {name: notify, partitions: 4, producers: [{rate: 50, send: sync, resend: unknown}], consumers: [{count: 2, fail: 5%, process: 5ms}]}
faults:
  - {at: 20s, duration: 60s, action: kill, selector: replica}
  - {at: 40s, duration: 12s, action: pause, selector: primary}
x-race:
  - {side: read, kind: lagging}
x-must:
  - {side: read, kind: degraded, rule: rocketmq.retry-delay, to: 100..}
  - {side: read, kind: lagging, rule: backlog.burst, to: ..100}
