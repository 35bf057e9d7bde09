name: alarm-without-consumer
duration: 20s
disk: {capacity: 80MiB}
systems:
  rabbitmq: {version: "3.12", nodes: 1}
streams:
  - {name: jobs, messageSize: 512KiB, producers: [{rate: 8}], consumers: [{start: drain}]}
x-view: result
x-must:
  - {side: write, rule: [rabbitmq.backlog-without-consumer, rabbitmq.disk-alarm], host: n1, setting: broker.disk_free_limit, names: jobs-0}
