# The queue has not noticed that the active consumer's node is gone.
name: active-consumer-on-dead-node
duration: 90s
systems: {rabbitmq: {version: "3.13", queue: {x-queue-type: quorum, x-single-active-consumer: true}}}
streams: [{name: t0, partitions: 1, home: n1, producers: [{rate: 10, at: n2}], consumers: [{count: 2, at: n3, prefetch: 10, heartbeat: 5}]}]
faults: [{at: 10s, duration: 30s, action: power-loss, selector: n3}]
x-must:
  - {side: read, rule: rabbitmq.active-consumer-absent, setting: broker.net_ticktime}
x-must-not:
  - {rule: rabbitmq.prefetch-full}
  - {rule: rabbitmq.prefetch-round-trip}
  - {rule: rabbitmq.prefetch-starves}
