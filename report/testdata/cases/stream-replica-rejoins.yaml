# The new leader is not called the old one.
name: stream-replica-rejoins
duration: 60s
systems: {rabbitmq: {version: "3.13", queue: {x-queue-type: stream}, broker: {net_ticktime: 10}}}
streams: [{name: t0, partitions: 1, home: n1, producers: [{rate: 10, at: n1}], consumers: [{at: n1, prefetch: 10}]}]
faults: [{at: 10s, duration: 25s, action: partition, groups: [[n1], [n2, n3]]}]
x-must:
  - {side: read, rule: rabbitmq.no-local-replica, host: n1}
x-must-not:
  - {text: "still acts as"}
