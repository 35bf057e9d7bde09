# Polls do not help while they go to the NameServer that is cut off.
name: own-nameserver-lacks-new-master
duration: 100s
systems:
  rocketmq: {version: "4.9", mode: dledger}
streams: [{name: t0, partitions: 2, producers: [{rate: 10}], consumers: [{}]}]
faults: [{at: 5s, duration: 90s, action: partition, between: [namesrv-1, brokers]},{at: 10s, duration: 80s, action: kill, selector: primary}]
x-must:
  - {side: write, rule: rocketmq.route-from-dissenter}
x-must-not:
  - {setting: producer.pollNameServerInterval}
