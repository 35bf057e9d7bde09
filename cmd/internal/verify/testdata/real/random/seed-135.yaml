name: seed-135
duration: 28s
drain: {quiet: 18s}
streams:
  - {home: n1, messageSize: 200B, name: t,
     producers: [{at: n2, count: 1, rate: 30, resend: unknown}], consumers: [{at: n2, count: 1, prefetch: 100, process: 0ms, start: drain}]}
systems:
  rabbitmq:
    version: "4.2"
    broker: {net_ticktime: 8}
    queue: {x-queue-type: classic}
    producer: {confirms: false, heartbeat: 3}
    consumer: {heartbeat: 3}
faults:
  - {at: 8385ms, duration: 13242ms, action: partition, selector: n2, clients: majority}
