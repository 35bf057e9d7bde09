name: seed-45
duration: 36s
drain: {quiet: 35s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n2, count: 1, rate: 20}], consumers: [{at: n1, count: 1, prefetch: 100, process: 0ms}]}
systems:
  rabbitmq:
    version: "4.2"
    broker: {net_ticktime: 12}
    queue: {x-queue-type: classic}
    producer: {heartbeat: 3}
faults:
  - {at: 6656ms, duration: 11780ms, action: partition, selector: n2}
  - {at: 12370ms, duration: 17177ms, action: pause, selector: n1}
