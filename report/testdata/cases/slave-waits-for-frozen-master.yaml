# A NameServer gives the remaining slave the frozen master's address. On a real 5.5.1, writes stayed down until that master resumed, in both of two runs.
name: slave-waits-for-frozen-master
duration: 110s
systems:
  rocketmq: {version: "5.5", mode: controller, slaves: 2, broker: {allAckInSyncStateSet: true, minInSyncReplicas: 2}, producer: {pollNameServerInterval: 2000}}
streams: [{name: orders, producers: [{rate: 3}], consumers: [{count: 1}]}]
faults: [{at: 4s, duration: 85s, action: pause, selector: primary}]
x-race:
  - {side: write, rule: rocketmq.slave-in-handshake}
x-must:
  - {side: write, rule: rocketmq.slave-in-handshake, host: broker-a-0, for: 60..} # the pause, less 15 s for the election and a poll of the route
x-must-not:
  - {rule: rocketmq.slave-diverged}
