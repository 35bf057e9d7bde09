name: seed-105
duration: 29s
drain: {quiet: 18s}
streams:
  - {home: n1, messageSize: 200B, name: t,
     producers: [{at: n2, count: 1, rate: 30}], consumers: [{at: n1, count: 1, prefetch: 1, process: 0ms, start: drain}]}
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: pause_minority, net_ticktime: 8}
    queue: {x-queue-type: quorum}
    producer: {confirms: false, heartbeat: 3}
faults:
  - {at: 4446ms, duration: 17754ms, action: partition, selector: n2, clients: majority}
  - {at: 12073ms, duration: 10759ms, action: pause, selector: n1}
