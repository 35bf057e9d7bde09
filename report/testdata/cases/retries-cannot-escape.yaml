# The acting master is cut off from the other broker group.
name: retries-cannot-escape
duration: 120s
systems: {rocketmq: {version: "5.1.4", mode: acting-master, brokerGroups: 2, broker: {enableRemoteEscape: true}}}
streams: [{name: t, partitions: 2, producers: [{rate: 40, send: sync}], consumers: [{count: 2, fail: 5%}]}]
faults: [{at: 20s, duration: 70s, action: kill, selector: broker-a-0}, {at: 25s, duration: 40s, action: partition, between: [broker-a-1, broker-b-0]}]
x-view: result
x-must:
  - {side: read, rule: rocketmq.cannot-escape}
