name: single-active-consumer-is-cut-off
duration: 30s
systems:
  rabbitmq: {version: "4.3", queue: {x-queue-type: quorum}}
streams:
  - {name: t, producers: [{rate: 5}], consumers: [{count: 2, orderly: true, prefetch: 10, heartbeat: 5}]}
faults:
  - {at: 3s, duration: 25s, action: partition, between: [consumer-0, brokers]}
x-view: result
x-must:
  - {side: read, rule: rabbitmq.active-consumer-silent, host: consumer-0}
  - {side: read, rule: rabbitmq.consumer-heartbeat, setting: consumer.heartbeat=5}
