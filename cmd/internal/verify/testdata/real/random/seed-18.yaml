name: seed-18
duration: 31s
drain: {quiet: 18s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n2, count: 1, rate: 30, resend: unknown}], consumers: [{at: n2, count: 1, prefetch: 100, process: 10ms, start: drain}]}
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: autoheal, net_ticktime: 12}
    queue: {x-queue-type: classic}
    producer: {confirms: false, heartbeat: 3}
faults:
  - {at: 4323ms, duration: 19911ms, action: partition, selector: n2, clients: majority}
  - {at: 10330ms, duration: 13955ms, action: pause, selector: n1}
