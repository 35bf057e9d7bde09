# The alarm lasts only as long as the limit.
name: disk-limit-is-lowered-again
duration: 90s
systems:
  rabbitmq: {version: "3.7", nodes: 1}
streams:
  - {name: t, producers: [{rate: 30}], consumers: [{count: 1}]}
disk: {capacity: 20GB}
operations: [{at: 20s, do: restart, order: [n1], settings: {disk_free_limit: 48GB}},{at: 55s, do: restart, order: [n1], settings: {disk_free_limit: 1GB}}]
x-must:
  - {side: write, rule: rabbitmq.disk-limit-too-high, setting: broker.disk_free_limit}
  - {side: write, kind: down, entry: resumed}
x-must-not:
  - {side: write, open: true}
