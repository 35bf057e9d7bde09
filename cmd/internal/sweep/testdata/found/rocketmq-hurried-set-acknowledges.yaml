# Since 5.4, an isolated master acknowledges the send that waits for its slave when it drops that slave.
name: rocketmq-hurried-set-acknowledges
duration: 25s
streams: [{name: t, messageSize: 256B, producers: [{rate: 20, send: sync}], consumers: [{start: drain}]}]
systems:
  rocketmq: {version: "5.5", mode: controller, broker: {allAckInSyncStateSet: true, minInSyncReplicas: 2}}
faults: [{at: 3s..4s, duration: 18s, action: partition, selector: primary}]
expect:
  all: [lost >= 1]
