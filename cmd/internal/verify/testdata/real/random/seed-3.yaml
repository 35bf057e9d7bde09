name: seed-3
duration: 34s
drain: {quiet: 35s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n1, count: 1, rate: 20}], consumers: [{at: n2, count: 1, prefetch: 100, process: 10ms}]}
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: pause_minority, net_ticktime: 8}
    queue: {x-queue-type: classic}
    policy: {ha-mode: all, ha-sync-mode: automatic}
faults:
  - {at: 3505ms, duration: 15517ms, action: partition, between: [n1, producers]}
  - {at: 10880ms, duration: 16528ms, action: pause, selector: n2}
  - {at: 14589ms, duration: 11757ms, action: pause, selector: consumer-0}
