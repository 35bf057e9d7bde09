name: seed-87
duration: 62s
drain: {quiet: 35s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n1, count: 1, rate: 30, resend: unknown}], consumers: [{at: n1, count: 1, prefetch: 10, process: 0ms}]}
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: autoheal, net_ticktime: 8}
    queue: {x-queue-type: quorum}
    consumer: {heartbeat: 5}
operations:
  - {at: 5820ms, do: restart, order: [n2, n3, n1], wait: ready, pause: 251ms}
