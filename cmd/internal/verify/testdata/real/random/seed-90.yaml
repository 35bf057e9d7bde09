name: seed-90
duration: 89s
drain: {quiet: 35s}
streams:
  - {home: n1, messageSize: 200B, name: t,
     producers: [{at: n2, count: 2, rate: 30}], consumers: [{at: n2, count: 1, prefetch: 100, process: 0ms, start: 68555ms}]}
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: autoheal, net_ticktime: 8}
    queue: {x-queue-type: classic}
    producer: {heartbeat: 5}
faults:
  - {at: 51849ms, duration: 3706ms, action: kill, selector: brokers, mode: all}
