# A producer without confirms still waits for its declaration.
name: declaration-waits-for-queue
duration: 60s
systems: {rabbitmq: {version: "3.13"}}
streams: [{name: t0, partitions: 1, home: n1, producers: [{rate: 10, at: n1, confirms: false, declare: reconnect}], consumers: [{at: n3}]}]
faults: [{at: 10s, duration: 10s, action: kill, selector: n1}]
x-must:
  - {side: write, rule: rabbitmq.declare-first}
x-must-not:
  - {rule: rabbitmq.opening-channels}
