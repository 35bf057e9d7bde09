name: seed-54
duration: 32s
drain: {quiet: 18s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n2, count: 1, rate: 30, resend: unknown}], consumers: [{at: n3, count: 1, prefetch: 10, process: 10ms, start: drain}]}
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: pause_minority, net_ticktime: 12}
    queue: {x-queue-type: classic}
    producer: {confirms: false, heartbeat: 3}
faults:
  - {at: 7809ms, duration: 17948ms, action: partition, selector: n2, clients: majority}
