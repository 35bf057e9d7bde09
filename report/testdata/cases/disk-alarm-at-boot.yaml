# A restart does not lift a disk alarm.
name: disk-alarm-at-boot
duration: 90s
systems:
  rabbitmq: {version: "3.8", nodes: 1}
streams:
  - {name: orders, partitions: 1, producers: [{rate: 50}], consumers: [{count: 1}]}
faults:
  - {at: 10s, action: disk-full, selector: n1, free: 30MB, duration: 55s}
operations:
  - {at: 35s, do: restart, order: [n1], wait: ready}
x-must:
  - {side: write, rule: rabbitmq.disk-alarm, host: n1}
x-must-not:
  - {side: write, kind: down, entry: resumed, to: ..50}
