# 3.3 has non-durable queues, and a heartbeat's unit is optional.
name: non-durable-before-queue-types
duration: 30s
systems: {rabbitmq: {version: "3.3", policy: {ha-mode: all}, queue: {durable: false}}}
streams: [{name: t0, partitions: 1, home: n1, producers: [{rate: 10, at: n1, heartbeat: 5}], consumers: [{at: n3, heartbeat: 1m}]}]
faults: [{at: 10s, duration: 10s, action: pause, selector: n1}]
x-must:
  - {side: write, rule: rabbitmq.master-net-tick, setting: broker.net_ticktime}
