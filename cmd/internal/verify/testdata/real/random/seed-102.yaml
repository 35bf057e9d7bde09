name: seed-102
duration: 39s
drain: {quiet: 35s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n1, count: 1, rate: 30}], consumers: [{at: n2, count: 1, prefetch: 10, process: 10ms}]}
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: pause_minority, net_ticktime: 8}
    queue: {x-queue-type: classic}
    policy: {ha-mode: all, ha-sync-mode: manual}
    producer: {heartbeat: 5}
    consumer: {heartbeat: 5}
faults:
  - {at: 5166ms, duration: 9579ms, action: pause, selector: n3}
  - {at: 9575ms, duration: 15614ms, action: stop, selector: n1}
  - {at: 15939ms, duration: 8834ms, action: client-crash, selector: consumer-0}
