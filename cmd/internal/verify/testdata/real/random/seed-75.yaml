name: seed-75
duration: 29s
drain: {quiet: 35s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n2, count: 2, rate: 20, resend: unknown}], consumers: [{at: n1, count: 1, prefetch: 1, process: 0ms}]}
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: autoheal, net_ticktime: 8}
    queue: {x-queue-type: classic}
    policy: {ha-mode: all, ha-sync-mode: automatic}
    producer: {heartbeat: 3}
faults:
  - {at: 4486ms, duration: 9864ms, action: partition, between: [n1, producers]}
  - {at: 13030ms, duration: 9521ms, action: client-crash, selector: consumer-0}
