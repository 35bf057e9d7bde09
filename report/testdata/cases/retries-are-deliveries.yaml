# While the consumer works on retries, something is delivered.
name: retries-are-deliveries
duration: 100s
systems:
  rocketmq: {version: "4.9"}
streams: [{name: t0, partitions: 4, producers: [{rate: 20, send: sync}], consumers: [{count: 2, fail: 40%, maxReconsumeTimes: 2, process: 100ms}]}]
operations: [{at: 40s, do: restart-client, selector: consumers, took: 10s, pause: 5s}]
x-view: result
x-must:
  - {side: read, kind: lagging, rule: backlog.waste}
x-must-not:
  - {side: read, kind: down}
