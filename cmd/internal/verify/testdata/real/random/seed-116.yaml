name: seed-116
duration: 46s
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
  - {at: 4781ms, duration: 12114ms, action: pause, selector: n3}
  - {at: 30708ms, duration: 2000ms, action: kill, selector: n1}
