# No mode could promote a slave that is down too.
name: whole-broker-group-down
duration: 120s
systems: {rocketmq: {version: "4.3", mode: classic}}
streams: [{name: t, partitions: 4, producers: [{rate: 50, send: sync}], consumers: [{count: 2, process: 10ms}]}]
faults: [{at: 33s, action: kill, selector: brokers+namesrv, mode: all, duration: 20s}]
x-must:
  - {side: write, rule: rocketmq.no-broker-left}
x-must-not:
  - {rule: rocketmq.no-failover}
