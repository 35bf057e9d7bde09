name: seed-30
duration: 34s
drain: {quiet: 35s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n2, count: 1, rate: 20}], consumers: [{at: n1, count: 1, prefetch: 100, process: 0ms}]}
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: pause_minority, net_ticktime: 12}
    queue: {x-queue-type: classic}
    policy: {ha-mode: all, ha-sync-mode: automatic}
    consumer: {heartbeat: 3}
faults:
  - {at: 5298ms, duration: 13278ms, action: partition, between: [n1, producers]}
  - {at: 8212ms, duration: 16054ms, action: pause, selector: n2}
  - {at: 11877ms, duration: 8926ms, action: kill, selector: n3}
