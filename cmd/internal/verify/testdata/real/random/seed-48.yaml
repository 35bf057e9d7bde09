name: seed-48
duration: 33s
drain: {quiet: 18s}
streams:
  - {home: n1, messageSize: 200B, name: t,
     producers: [{at: n1, count: 1, rate: 20}], consumers: [{at: n3, count: 1, prefetch: 1, process: 10ms, start: drain}]}
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: autoheal, net_ticktime: 12}
    queue: {x-queue-type: classic}
    policy: {ha-mode: all, ha-sync-mode: manual}
    producer: {heartbeat: 3}
faults:
  - {at: 4007ms, duration: 18946ms, action: partition, selector: n1}
  - {at: 7841ms, duration: 11308ms, action: kill, selector: n2}
