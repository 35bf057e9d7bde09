name: requeue-in-order
duration: 60s
systems:
  rabbitmq: {version: "3.12.12"}
streams:
  - {name: t, queue: {x-queue-type: quorum, x-single-active-consumer: true}, backlog: {messages: 200}, producers: [{rate: 20}], consumers: [{count: 2, prefetch: 1, process: 25ms, fail: 10%}]}
expect: {rabbitmq: [reordered == 0]}
