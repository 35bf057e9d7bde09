name: seed-117
duration: 52s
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
  - {at: 7407ms, duration: 17787ms, action: partition, selector: n2}
  - {at: 36496ms, duration: 2000ms, action: kill, selector: n1}
