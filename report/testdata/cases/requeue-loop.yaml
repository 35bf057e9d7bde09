# A requeue loop is named.
name: requeue-loop
duration: 20s
drain: {quiet: 5s, limit: 10s}
systems:
  rabbitmq: {version: "3.7", nodes: 1}
streams:
  - name: tasks
    producers: [{rate: 5}]
    consumers: [{prefetch: 1, process: 2ms, fail: 100%, requeue: true}]
x-must:
  - {side: read, rule: rabbitmq.requeue-loop}
  - {event: scene, text: "RabbitMQ 3.7"}
