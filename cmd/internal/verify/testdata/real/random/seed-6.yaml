name: seed-6
duration: 29s
drain: {quiet: 18s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n2, count: 2, rate: 30}], consumers: [{at: n2, count: 1, prefetch: 100, process: 0ms, start: drain}]}
systems:
  rabbitmq:
    version: "4.2"
    broker: {net_ticktime: 12}
    queue: {x-queue-type: quorum}
    producer: {confirms: false, heartbeat: 5}
    consumer: {heartbeat: 3}
faults:
  - {at: 5368ms, duration: 13909ms, action: partition, selector: n2, clients: majority}
  - {at: 10353ms, duration: 11843ms, action: partition, selector: n3, clients: majority}
