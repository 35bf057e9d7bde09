name: seed-39
duration: 36s
drain: {quiet: 35s}
streams:
  - {home: n1, messageSize: 200B, name: t,
     producers: [{at: n3, count: 1, rate: 30, resend: unknown}], consumers: [{at: n3, count: 1, prefetch: 10, process: 0ms}]}
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: autoheal, net_ticktime: 8}
    queue: {x-queue-type: classic}
    policy: {ha-mode: all, ha-sync-mode: manual}
    producer: {heartbeat: 5}
    consumer: {heartbeat: 5}
faults:
  - {at: 4862ms, duration: 11108ms, action: stop, selector: n1}
  - {at: 12963ms, duration: 16773ms, action: pause, selector: n3}
