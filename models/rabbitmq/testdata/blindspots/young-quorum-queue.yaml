# On a real RabbitMQ 4.2 the queue did not return (name_not_registered).
name: young-quorum-queue
duration: 35s
drain: {quiet: 30s}
streams:
  - {home: n1, messageSize: 200B, name: t,
     producers: [{at: n1, count: 1, declare: reconnect, rate: [{from: 0s, rate: 0}, {from: 8150ms, rate: 100}, {from: 8400ms, rate: 0}, {from: 28s, rate: 5}]}],
     consumers: [{at: n1, count: 1, start: drain}]}
systems:
  rabbitmq:
    version: "4.2"
    nodes: 1
    queue: {x-queue-type: quorum}
operations:
  - {at: 2s, do: delete-queue, queue: t-0}
  - {at: 8s, do: declare-queue, queue: t-0, node: n1}
faults:
  - {at: 8450ms, duration: 2s, action: kill, selector: n1}
