# The partition prolongs a failover that the crash has caused.
name: reruns-shorten-downtime
duration: 140s
systems:
  rocketmq: {version: "5.5", mode: controller}
streams: [{name: t0, partitions: 4, producers: [{rate: 50, send: sync, missed: drop}], consumers: [{count: 1}]}]
faults: [{at: 10s, duration: 75s, action: partition, between: [producers, namesrv-1+namesrv-2]}, {at: 25s, duration: 25s, action: kill, selector: "primary"}, ]
x-reruns: true
x-must:
  - {side: write, kind: down, needs: fault-1, remains: 1..35}
