name: seed-72
duration: 71s
drain: {quiet: 35s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n3, count: 1, rate: 30, resend: unknown}], consumers: [{at: n2, count: 1, prefetch: 1, process: 0ms}]}
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: pause_minority, net_ticktime: 8}
    queue: {x-queue-type: classic}
    producer: {heartbeat: 5}
operations:
  - {at: 4756ms, do: restart, order: [n2, n3, n1], wait: ready, pause: 3420ms}
