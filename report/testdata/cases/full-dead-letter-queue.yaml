# Dead letters count towards the limit of their source queue.
name: full-dead-letter-queue
duration: 100s
systems:
  rabbitmq: {version: "4.0"}
streams:
  - {name: ev, queue: {x-queue-type: quorum, x-dead-letter-exchange: "", x-dead-letter-routing-key: failed-0, x-dead-letter-strategy: at-least-once, x-overflow: reject-publish, x-max-length: 400}, producers: [{rate: 50}], consumers: [{prefetch: 10, fail: 30%, requeue: false}]}
  - {name: failed, queue: {x-max-length: 100, x-overflow: reject-publish}, consumers: [{start: 70s}]}
x-must:
  - {side: write, rule: rabbitmq.full-of-dead-letters, setting: queue.x-max-length}
