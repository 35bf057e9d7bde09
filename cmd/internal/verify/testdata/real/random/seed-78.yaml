name: seed-78
duration: 28s
drain: {quiet: 18s}
streams:
  - {home: n1, messageSize: 200B, name: t,
     producers: [{at: n2, count: 1, rate: 30}], consumers: [{at: n1, count: 1, prefetch: 10, process: 10ms, start: drain}]}
systems:
  rabbitmq:
    version: "4.2"
    broker: {net_ticktime: 8}
    queue: {x-queue-type: quorum}
    producer: {confirms: false, heartbeat: 3}
    consumer: {heartbeat: 3}
faults:
  - {at: 6040ms, duration: 15395ms, action: partition, selector: n2, clients: majority}
