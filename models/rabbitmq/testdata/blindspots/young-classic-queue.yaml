# A real RabbitMQ 3.13.7 lost all 40 confirmed messages.
name: young-classic-queue
duration: 50s
drain: {quiet: 30s}
streams:
  - {home: n3, messageSize: 200B, name: t,
     producers: [{at: n3, count: 1, declare: reconnect, rate: [{from: 0s, rate: 0}, {from: 8400ms, rate: 50}, {from: 9200ms, rate: 0}, {from: 44s, rate: 5}]}],
     consumers: [{at: n3, count: 1, start: drain}]}
systems:
  rabbitmq:
    version: "3.13"
    queue: {x-queue-type: classic}
operations:
  - {at: 2s, do: delete-queue, queue: t-0}
  - {at: 8s, do: declare-queue, queue: t-0, node: n3}
faults:
  - {at: 9500ms, duration: 3s, action: kill, selector: brokers, mode: all}
