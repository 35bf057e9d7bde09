# The retries go on because the dead-letter queue cannot be written.
name: dead-letter-queue-on-a-full-disk
duration: 100s
systems:
  rocketmq: {version: "4.9"}
streams:
  - {name: binlog, partitions: 4, producers: [{rate: 40, send: sync, keys: 16}], consumers: [{count: 2, orderly: true, poison: [p0-600], maxReconsumeTimes: 30}]}
faults:
  - {at: 25s, action: disk-full, selector: primary, fill: 95%, duration: 30s}
x-must:
  - {side: read, rule: rocketmq.orderly-poison-message, setting: consumer.maxReconsumeTimes=30}
x-must-not:
  - {text: "assigned again"}
