name: seed-21
duration: 33s
drain: {quiet: 18s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n1, count: 1, rate: 20}], consumers: [{at: n3, count: 1, prefetch: 10, process: 10ms, start: drain}]}
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: autoheal, net_ticktime: 12}
    queue: {x-queue-type: classic}
    policy: {ha-mode: all, ha-sync-mode: manual}
    producer: {heartbeat: 3}
    consumer: {heartbeat: 3}
faults:
  - {at: 5443ms, duration: 21199ms, action: partition, selector: n1}
  - {at: 13948ms, duration: 12950ms, action: pause, selector: n2}
