# Writes fail only while both broker groups are unusable.
name: full-disk-and-other-group-down
duration: 120s
systems:
  rocketmq: {version: "4.9", brokerGroups: 2}
streams:
  - {name: t, partitions: 4, producers: [{rate: 50, send: sync}], consumers: [{count: 2}]}
faults:
  - {at: 10s, action: disk-full, fill: 99%, selector: broker-a-0, duration: 100s}
  - {at: 40s, action: kill, selector: broker-b-0, duration: 20s}
x-must:
  - {side: write, rule: [rocketmq.retry-fails-too, common.server-down], host: broker-b-0}
  - {side: write, rule: rocketmq.retry-fails-too, setting: producer.pollNameServerInterval=30000}
