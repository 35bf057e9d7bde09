# The master reaches both mirrors, but their ring is broken.
name: partition-between-mirrors
duration: 60s
systems: {rabbitmq: {version: "3.13", policy: {ha-mode: all, ha-sync-mode: automatic}}}
streams: [{name: t0, partitions: 1, home: n1, producers: [{rate: 10, at: n1}], consumers: [{at: n1}]}]
faults: [{at: 10s, duration: 20s, action: partition, between: [n2, n3]}]
x-must:
  - {side: write, rule: rabbitmq.mirror-ring}
