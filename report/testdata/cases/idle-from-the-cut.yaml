# A consumer that is cut off adds no capacity.
name: idle-from-the-cut
duration: 100s
systems:
  rabbitmq: {version: "3.8", policy: {ha-mode: all}}
streams: [{name: ev, partitions: 1, producers: [{rate: 30}], consumers: [{count: 2, basic.get.pause.ms: 1000, process: 40ms, heartbeat: 10}]}]
faults: [{at: 20s, action: partition, between: [consumer-0, brokers], duration: 45s},]
x-must:
  - {side: read, rule: [backlog.overload, backlog.capacity], host: consumer-1, names: [30, 25]}
