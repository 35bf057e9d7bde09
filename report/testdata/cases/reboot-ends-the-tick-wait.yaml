name: reboot-ends-the-tick-wait
duration: 20s
boot: {os: 5s}
systems:
  rabbitmq: {version: "3.13", queue: {x-queue-type: stream}}
streams:
  - {name: t, home: n1, producers: [{rate: 5, at: n2}]}
faults:
  - {at: 3s, duration: 3s, action: power-loss, selector: n1}
x-view: result
x-must:
  - {side: write, rule: rabbitmq.stream-net-tick, length: ..45}
  - {side: write, until: "the machine of n1 had booted"}
