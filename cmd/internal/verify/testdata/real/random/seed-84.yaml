name: seed-84
duration: 39s
drain: {quiet: 18s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n1, count: 1, rate: 30}], consumers: [{at: n2, count: 1, prefetch: 100, process: 0ms, start: drain}]}
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: autoheal, net_ticktime: 8}
    queue: {x-queue-type: classic}
    policy: {ha-mode: all, ha-sync-mode: automatic}
    producer: {heartbeat: 5}
faults:
  - {at: 5747ms, duration: 22541ms, action: partition, selector: n1}
  - {at: 10953ms, duration: 14181ms, action: kill, selector: n2}
