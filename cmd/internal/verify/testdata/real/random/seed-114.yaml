name: seed-114
duration: 36s
drain: {quiet: 18s}
streams:
  - {home: n1, messageSize: 200B, name: t,
     producers: [{count: 3, rate: 30}], consumers: [{count: 1, start: drain}]}
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: pause_minority, net_ticktime: 8}
    queue: {x-queue-type: classic}
    policy: {ha-mode: all, ha-sync-mode: automatic}
faults:
  - {at: 5210ms, duration: 4065ms, action: pause, selector: n2}
  - {at: 20179ms, duration: 2000ms, action: kill, selector: n2}
