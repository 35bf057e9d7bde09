name: write-permission-wiped
duration: 15s
systems: {rocketmq: {version: "4.9", slaves: 0, producer: {pollNameServerInterval: 2000}}}
streams: [{name: orders, producers: [{rate: 10, send: sync}]}]
operations: [{at: 3s, do: wipe-write-perm, group: a}, {at: 12s, do: add-write-perm, group: a}]
x-must:
  - {side: write, rule: rocketmq.read-only}
x-must-not:
  - {rule: rocketmq.route-lacks-master}
