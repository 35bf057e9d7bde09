# A backlog that only falls after one burst does not grow again.
name: one-burst-does-not-regrow
duration: 90s
systems:
  rabbitmq: {version: "3.13", broker: {disk_free_limit: 2000000000}}
streams:
  - {name: tasks, home: n1, producers: [{rate: 80, at: n1}], consumers: [{count: 2, at: n1, prefetch: 10, process: 10ms}]}
faults:
  - {at: 15s, duration: 40s, action: disk-full, selector: n3, free: 1GB}
x-must:
  - {side: read, rule: [backlog.burst, backlog.group-capacity], names: [2, 200]}
x-must-not:
  - {rule: backlog.overload}
  - {rule: backlog.local-overload}
