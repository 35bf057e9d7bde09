# The slave registers before the new master does, gets the old address, and keeps that connection (AutoSwitchHAClient).
name: slave-follows-former-master
duration: 110s
systems:
  rocketmq: {version: "5.2", mode: controller, slaves: 2}
streams: [{name: q, partitions: 4, producers: [{rate: 50, }], consumers: [{count: 1}]}]
faults: [{at: 20s, duration: 18s, action: pause, selector: primary, },]
x-race:
  - {event: in-sync, text: "although the master is broker-a-1"}
x-must:
  - {event: in-sync, text: "broker-a-2 replicates from broker-a-0, although the master is broker-a-1"}
x-must-not:
  - {event: in-sync, names: broker-a-2, text: "catches up"}
  - {text: "counts as replicated"}
