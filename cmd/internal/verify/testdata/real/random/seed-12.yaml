name: seed-12
duration: 38s
drain: {quiet: 18s}
streams:
  - {home: n1, messageSize: 200B, name: t,
     producers: [{at: n1, count: 1, rate: 30, resend: unknown}], consumers: [{at: n3, count: 1, prefetch: 100, process: 0ms, start: drain}]}
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: autoheal, net_ticktime: 12}
    queue: {x-queue-type: classic}
    policy: {ha-mode: all, ha-sync-mode: manual}
    producer: {heartbeat: 5}
    consumer: {heartbeat: 3}
faults:
  - {at: 4525ms, duration: 21620ms, action: partition, selector: n1}
  - {at: 12414ms, duration: 18877ms, action: pause, selector: n3}
