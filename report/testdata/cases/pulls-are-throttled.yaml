# The consumer has spare capacity.
name: pulls-are-throttled
duration: 90s
systems:
  rocketmq: {version: "4.9"}
streams: [{name: t0, partitions: 4, producers: [{rate: [{from: 0s, rate: 20},{from: 15s, rate: 200},{from: 30s, rate: 20}]}], consumers: [{pullInterval: 500, pullBatchSize: 8, process: 10ms}]}]
x-view: result
x-must:
  - {side: read, rule: rocketmq.pauses-between-pulls, setting: consumer.pullInterval}
