name: seed-126
duration: 28s
drain: {quiet: 18s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n2, count: 2, rate: 20}], consumers: [{at: n1, count: 1, prefetch: 10, process: 10ms, start: drain}]}
systems:
  rabbitmq:
    version: "4.2"
    broker: {net_ticktime: 8}
    queue: {x-queue-type: classic}
    producer: {confirms: false, heartbeat: 5}
    consumer: {heartbeat: 5}
faults:
  - {at: 5791ms, duration: 15890ms, action: partition, selector: n2, clients: majority}
