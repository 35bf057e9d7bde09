# No sync mode helps a mirror that is down.
name: mirror-fails-before-master
duration: 60s
systems: {rabbitmq: {version: "3.13", policy: {ha-mode: nodes, ha-params: "n1,n2"}}}
streams: [{name: t0, partitions: 1, home: n1, producers: [{rate: 10, at: n3}], consumers: [{at: n3}]}]
faults: [{at: 5s, duration: 40s, action: kill, selector: n2}, {at: 15s, duration: 15s, action: kill, selector: n1}]
x-must:
  - {side: write, rule: rabbitmq.no-mirror}
x-must-not:
  - {setting: policy.ha-sync-mode}
