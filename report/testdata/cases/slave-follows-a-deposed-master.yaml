# Only the controllers cannot reach the old master, so it still serves the slave that a NameServer sends to it.
name: slave-follows-a-deposed-master
duration: 50s
systems:
  rocketmq: {version: "5.5", mode: controller, slaves: 2, broker: {allAckInSyncStateSet: true, minInSyncReplicas: 2}, producer: {pollNameServerInterval: 2000}}
streams: [{name: orders, producers: [{rate: 3}], consumers: [{count: 1}]}]
faults: [{at: 4s, duration: 40s, action: partition, between: [primary, controller-1+controller-2+controller-3]}]
x-race:
  - {side: write, rule: rocketmq.slave-on-former-master}
x-must:
  - {side: write, rule: rocketmq.slave-on-former-master, host: broker-a-0, for: 20..} # the partition, less 15 s for the election and a poll of the route
x-must-not:
  - {rule: rocketmq.slave-diverged}
