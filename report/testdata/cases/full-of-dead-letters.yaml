# Unconfirmed dead letters count towards the length limit.
name: full-of-dead-letters
duration: 100s
systems: {rabbitmq: {version: "4.0"}}
streams: [{name: retry, home: n1, queue: {x-queue-type: quorum, x-message-ttl: 5000, x-max-length: 600, x-overflow: reject-publish, x-dead-letter-strategy: at-least-once, x-dead-letter-exchange: "", x-dead-letter-routing-key: work-0}, producers: [{rate: 30, at: n1}]}, {name: work, home: n2, consumers: [{count: 1}]}]
faults: [{at: 20s, duration: 30s, action: stop, selector: n2}]
x-view: result
x-must:
  - {side: write, rule: rabbitmq.full-of-dead-letters, setting: queue.x-max-length}
x-must-not:
  - {rule: rabbitmq.backlog-without-consumer}
  - {rule: rabbitmq.full-without-consumer}
