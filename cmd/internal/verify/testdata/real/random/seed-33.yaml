name: seed-33
duration: 27s
drain: {quiet: 18s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n2, count: 2, rate: 20, resend: unknown}], consumers: [{at: n2, count: 1, prefetch: 100, process: 0ms, start: drain}]}
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: autoheal, net_ticktime: 12}
    queue: {x-queue-type: quorum}
    producer: {confirms: false, heartbeat: 3}
faults:
  - {at: 5421ms, duration: 15178ms, action: partition, selector: n2, clients: majority}
