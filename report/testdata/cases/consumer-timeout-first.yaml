# Neither a heartbeat nor the end of the pause ends the wait.
name: consumer-timeout-first
duration: 110s
systems:
  rabbitmq: {version: "4.3", queue: {x-queue-type: quorum, x-consumer-timeout: 20000}}
streams:
  - {name: t0, partitions: 1, producers: [{rate: 30}], consumers: [{count: 2, orderly: true, prefetch: 10, process: 5ms}]}
faults: [{at: 15s, duration: 60s, action: pause, selector: consumer-0}]
x-must:
  - {side: read, rule: rabbitmq.active-consumer-silent, host: consumer-0}
x-must-not:
  - {setting: consumer.heartbeat}
