name: seed-138
duration: 79s
drain: {quiet: 35s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n1, count: 2, rate: 20}], consumers: [{at: n1, count: 1, prefetch: 10, process: 0ms, start: 58179ms}]}
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: autoheal, net_ticktime: 12}
    queue: {x-queue-type: classic}
    policy: {ha-mode: all, ha-sync-mode: automatic}
    consumer: {heartbeat: 3}
faults:
  - {at: 41812ms, duration: 3367ms, action: kill, selector: brokers, mode: all}
