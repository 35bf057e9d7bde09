# No registration period helps while all NameServers are down.
name: slave-restarts-without-nameservers
duration: 100s
systems:
  rocketmq: {version: "4.9", broker: {brokerRole: SYNC_MASTER}}
streams: [{name: t0, partitions: 2, producers: [{rate: 10}], consumers: [{}]}]
faults: [{at: 5s, duration: 60s, action: kill, selector: namesrv, mode: all},{at: 10s, duration: 5s, action: kill, selector: broker-a-1}]
x-must:
  - {harm: weak, rule: rocketmq.slave-without-nameserver}
