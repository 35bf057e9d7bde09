# A defect ends the wait.
name: unconfirmed-on-former-master
duration: 140s
systems:
  rocketmq: {version: "5.1.0", mode: controller, slaves: 2, broker: {allAckInSyncStateSet: true}}
streams: [{name: t, partitions: 4, producers: [{rate: 20}], consumers: [{count: 1}]}]
faults: [{at: 20s, action: partition, selector: broker-a-0+broker-a-1, mode: all, duration: 60s}]
x-must:
  - {side: read, rule: rocketmq.former-master-withholds, names: 5.1.1}
x-must-not:
  - {blocker: unknown}
  - {text: "without waiting"}
