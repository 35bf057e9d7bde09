# Retried messages do not wait in the backlog.
name: retries-beside-a-backlog
duration: 120s
systems:
  rocketmq: {version: "4.9", broker: {slaveReadEnable: true}}
streams: [{name: q, partitions: 4, producers: [{rate: 100, send: sync, maxInFlight: 8}], consumers: [{count: 2, fail: 5%, maxReconsumeTimes: 2, process: 20ms}]}]
faults: [{at: 30s, duration: 30s, action: stop, selector: primary}]
x-view: result
x-must:
  - {side: read, rule: rocketmq.retry-delay}
