name: seed-93
duration: 36s
drain: {quiet: 18s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n1, count: 1, rate: 20, resend: unknown}], consumers: [{at: n1, count: 1, prefetch: 100, process: 10ms, start: drain}]}
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: autoheal, net_ticktime: 8}
    queue: {x-queue-type: classic}
    policy: {ha-mode: all, ha-sync-mode: automatic}
    producer: {heartbeat: 3}
faults:
  - {at: 7733ms, duration: 21382ms, action: partition, selector: n1}
  - {at: 8823ms, duration: 10754ms, action: stop, selector: n3}
