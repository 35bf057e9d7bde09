name: seed-115
duration: 45s
drain: {quiet: 18s}
streams:
  - {home: n1, messageSize: 200B, name: t,
     producers: [{count: 3, rate: 30}], consumers: [{count: 1, start: drain}]}
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: pause_minority, net_ticktime: 12}
    queue: {x-queue-type: classic}
    policy: {ha-mode: all, ha-sync-mode: automatic}
faults:
  - {at: 6530ms, duration: 10009ms, action: partition, selector: n1}
  - {at: 29214ms, duration: 2000ms, action: kill, selector: n1}
