# The power loss, not the boot, leaves the sends without a confirm.
name: sends-into-a-dead-connection
duration: 100s
systems:
  rabbitmq: {version: "3.13", queue: {x-queue-type: stream}}
streams:
  - {name: audit, producers: [{rate: 80}], consumers: [{count: 1, prefetch: 100}]}
faults:
  - {at: 25s, duration: 10s, action: power-loss, selector: brokers, mode: all}
x-must:
  - {side: write, rule: rabbitmq.dead-connection, host: [producer-0, n1]}
