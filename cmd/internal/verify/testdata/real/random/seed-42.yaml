name: seed-42
duration: 24s
drain: {quiet: 18s}
streams:
  - {home: n1, messageSize: 200B, name: t,
     producers: [{at: n2, count: 1, rate: 20}], consumers: [{at: n2, count: 1, prefetch: 100, process: 10ms, start: drain}]}
systems:
  rabbitmq:
    version: "4.2"
    broker: {net_ticktime: 8}
    queue: {x-queue-type: quorum}
    producer: {confirms: false, heartbeat: 5}
    consumer: {heartbeat: 3}
faults:
  - {at: 4519ms, duration: 12557ms, action: partition, selector: n2, clients: majority}
