name: write-permission-wiped
duration: 20s
systems:
  rocketmq: {version: "4.9", producer: {pollNameServerInterval: 2000}}
streams:
  - {name: t, producers: [{rate: 5}]}
operations:
  - {at: 3s, do: wipe-write-perm, group: a}
  - {at: 14s, do: add-write-perm, group: a}
x-view: result
x-must:
  - {side: write, rule: rocketmq.read-only}
