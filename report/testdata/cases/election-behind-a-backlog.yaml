# The limited links hold the election up.
name: election-behind-a-backlog
duration: 100s
systems:
  rocketmq: {version: "4.9", mode: dledger}
streams: [{name: orders, partitions: 4, producers: [{rate: 100}], consumers: [{count: 1}]}]
faults: [{at: 15s, duration: 20s, action: bandwidth, between: [primary, slave(a)], rate: 500Kbit}, {at: 30s, duration: 30s, action: kill, selector: broker-a-0}, ]
x-must:
  - {side: write, rule: rocketmq.dledger-bandwidth}
