name: many-sends-at-once
systems:
  rocketmq: {version: "4.9", slaves: 0, broker: {sendThreadPoolQueueCapacity: 5}}
streams:
  - {name: t, partitions: 1, producers: [{count: 8, rate: max, send: async, maxInFlight: 4, batchSize: 32}], consumers: [{count: 1}]}
cpu: {cores: 16}
duration: 200ms
warmup: 0s
drain: {quiet: 1s}
