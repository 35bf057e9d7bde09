# The slave's requests to the dead master hold up its registration. On a real 5.5.1, writes were down for 55 s.
name: slave-registers-behind-its-sync
duration: 110s
boot: {os: 1s}
systems:
  rocketmq: {version: "5.5", mode: controller, slaves: 2, broker: {allAckInSyncStateSet: true, minInSyncReplicas: 2}, producer: {pollNameServerInterval: 2000}}
streams: [{name: orders, producers: [{rate: 3}], consumers: [{count: 1}]}]
faults: [{at: 4s, duration: 100s, action: power-loss, selector: primary}]
x-race:
  - {side: write, rule: rocketmq.registration-overdue}
x-must:
  - {side: write, rule: rocketmq.registration-overdue, host: broker-a-0, for: 15..} # a copy of all tables takes six timeouts of 3 s
