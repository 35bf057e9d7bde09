name: seed-36
duration: 42s
drain: {quiet: 35s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n3, count: 2, rate: 30}], consumers: [{at: n3, count: 1, prefetch: 1, process: 10ms}]}
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: autoheal, net_ticktime: 12}
    queue: {x-queue-type: classic}
    producer: {heartbeat: 5}
    consumer: {heartbeat: 5}
faults:
  - {at: 6311ms, duration: 11471ms, action: client-crash, selector: consumer-0}
  - {at: 13426ms, duration: 17295ms, action: partition, between: [n1, n2]}
  - {at: 19251ms, duration: 16222ms, action: pause, selector: n3}
