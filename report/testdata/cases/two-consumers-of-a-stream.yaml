# No message is redelivered.
name: two-consumers-of-a-stream
duration: 5s
systems: {rabbitmq: {version: "4.0", queue: {x-queue-type: stream}}}
streams: [{name: t, producers: [{rate: 5}], consumers: [{count: 2, prefetch: 10}]}]
x-must:
  - {harm: duplicate, rule: rabbitmq.no-groups}
