# For 20 s no message is processed.
name: active-consumer-fails-everything
duration: 60s
systems:
  rabbitmq: {version: "4.1", queue: {x-queue-type: quorum, x-single-active-consumer: true, x-delivery-limit: -1}}
streams: [{name: t, producers: [{rate: 10}], consumers: [{prefetch: 1, x-priority: 0, fail: 100%, process: 50ms},{start: 20s, x-priority: 100}]}]
x-must:
  - {side: read, kind: down, entry: resumed, length: 19..21, rule: rabbitmq.requeue-loop}
