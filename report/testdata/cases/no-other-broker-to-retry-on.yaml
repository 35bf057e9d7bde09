# The application resends to the only broker.
name: no-other-broker-to-retry-on
duration: 150s
systems:
  rocketmq: {version: "4.3", slaves: 0}
streams: [{name: t0, partitions: 4, producers: [{rate: 20, send: sync, resend: rejected}], consumers: [{count: 1}]}]
faults: [{at: 20s, duration: 60s, action: disk-full, selector: "primary", fill: 95%}, ]
operations: [{at: 85s, do: restart, order: [broker-a-0]}]
x-view: result
x-must:
  - {side: write, rule: rocketmq.disk-full, setting: broker.diskSpaceWarningLevelRatio}
x-must-not:
  - {rule: rocketmq.retry-fails-too}
