# Later failures are ordinary ones.
name: failures-after-a-poison-message
duration: 100s
systems:
  rocketmq: {version: "4.9", mode: classic}
streams: [{name: t0, partitions: 4, producers: [{rate: 60, keys: 16, send: sync}], consumers: [{orderly: true, poison: [p0-500], fail: 1%, maxReconsumeTimes: 16}]}]
x-must:
  - {side: read, rule: rocketmq.orderly-poison-message, setting: consumer.maxReconsumeTimes}
  - {side: read, rule: rocketmq.orderly-retry, setting: consumer.suspendCurrentQueueTimeMillis=1000}
