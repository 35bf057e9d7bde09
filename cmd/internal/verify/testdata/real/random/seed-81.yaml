name: seed-81
duration: 32s
drain: {quiet: 35s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n2, count: 2, rate: 30}], consumers: [{at: n3, count: 1, prefetch: 10, process: 0ms}]}
systems:
  rabbitmq:
    version: "4.2"
    broker: {net_ticktime: 8}
    queue: {x-queue-type: classic}
    producer: {heartbeat: 5}
    consumer: {heartbeat: 5}
faults:
  - {at: 6214ms, duration: 11931ms, action: stop, selector: n1}
