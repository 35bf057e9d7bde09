name: seed-129
duration: 135s
drain: {quiet: 35s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n1, count: 2, rate: 30}], consumers: [{at: n3, count: 1, prefetch: 1, process: 0ms}]}
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: autoheal, net_ticktime: 12}
    queue: {x-queue-type: classic}
    policy: {ha-mode: all, ha-sync-mode: automatic}
faults:
  - {at: 53685ms, duration: 11412ms, action: kill, selector: primary}
  - {at: 83317ms, duration: 8736ms, action: kill, selector: primary}
  - {at: 111427ms, duration: 9617ms, action: kill, selector: primary}
