# No disk has this much free.
name: disk-limit-above-capacity
duration: 90s
systems:
  rabbitmq: {version: "3.7", nodes: 1}
streams:
  - {name: t, producers: [{rate: 30}], consumers: [{count: 1}]}
disk: {capacity: 20GB}
operations: [{at: 20s, do: restart, order: [n1], settings: {disk_free_limit: 48GB}}]
x-must:
  - {side: write, rule: rabbitmq.disk-limit-too-high, setting: broker.disk_free_limit}
