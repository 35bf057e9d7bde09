# The new master has not begun to switch roles.
name: elected-master-is-not-notified
duration: 70s
systems:
  rocketmq: {version: "5.3", mode: controller, broker: {notifyBrokerRoleChanged: false, syncBrokerMetadataPeriod: 20000}}
streams: [{name: t0, partitions: 2, producers: [{rate: 10}], consumers: [{}]}]
faults: [{at: 10s, duration: 30s, action: kill, selector: primary}]
x-must:
  - {side: write, rule: rocketmq.master-not-notified, setting: broker.syncBrokerMetadataPeriod}
