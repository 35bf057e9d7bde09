# Sends into a dead connection would not be confirmed by a majority either.
name: dead-connection-without-majority
duration: 120s
seed: 7
systems:
  rabbitmq: {version: "4.1"}
streams:
  - {name: ev, partitions: 1, producers: [{rate: 50, interrupt_blocked_publish: true}], consumers: [{count: 2, prefetch: 16}], queue: {x-queue-type: quorum}}
faults:
  - {at: 15s, duration: 55s, action: stop, selector: "n1"}
  - {at: 30s, duration: 25s, action: power-loss, selector: "n2"}
x-must:
  - {harm: failed, status: unsent, rule: rabbitmq.dead-connection}
  - {harm: unknown, rule: rabbitmq.dead-connection}
x-must-not:
  - {rule: rabbitmq.no-majority}
