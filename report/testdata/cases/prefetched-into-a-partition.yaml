# The delayed messages are those of the consumer that is cut off.
name: prefetched-into-a-partition
duration: 90s
systems:
  rabbitmq: {version: "3.11", nodes: 1}
streams: [{name: ev, partitions: 1,  producers: [{rate: 40}], consumers: [{count: 2, prefetch: 100, heartbeat: 5, process: 30ms}]}]
faults: [{at: 15s, duration: 30s, action: partition, between: [consumer-0, n1], direction: to},]
x-must:
  - {side: read, rule: rabbitmq.silent-consumer, host: consumer-0}
x-must-not:
  - {side: read, kind: degraded, rule: backlog.overload}
