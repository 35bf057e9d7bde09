# The consumer's own heartbeat counts.
name: paused-consumer-without-heartbeats
duration: 60s
systems: {rabbitmq: {version: "3.13"}}
streams: [{name: t0, partitions: 1, home: n1, producers: [{rate: 10, at: n2}], consumers: [{count: 2, prefetch: 10, heartbeat: 0}]}]
faults: [{at: 10s, duration: 30s, action: pause, selector: consumer-0}]
x-must:
  - {side: read, rule: rabbitmq.consumer-without-heartbeats, setting: consumer.heartbeat}
x-must-not:
  - {setting: consumer.heartbeat=60}
