name: broker-short-of-cpu
systems:
  rocketmq: {version: "4.9", slaves: 0, broker: {sendThreadPoolQueueCapacity: 5}}
streams:
  - {name: t, partitions: 1, producers: [{count: 3, rate: 100, send: async}], consumers: [{count: 1}]}
faults:
  - {at: 5s, duration: 5s, action: cpu, factor: 5000, selector: broker-a-0}
duration: 15s
