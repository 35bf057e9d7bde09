name: seed-57
duration: 33s
drain: {quiet: 18s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n1, count: 1, rate: 30, resend: unknown}], consumers: [{at: n2, count: 1, prefetch: 10, process: 0ms, start: drain}]}
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: autoheal, net_ticktime: 12}
    queue: {x-queue-type: classic}
    policy: {ha-mode: all, ha-sync-mode: automatic}
    consumer: {heartbeat: 3}
faults:
  - {at: 5961ms, duration: 20325ms, action: partition, selector: n1}
