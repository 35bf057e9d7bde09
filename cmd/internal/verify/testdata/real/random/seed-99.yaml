name: seed-99
duration: 134s
drain: {quiet: 35s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n2, count: 1, rate: 30}], consumers: [{at: n3, count: 1, prefetch: 1, process: 0ms}]}
systems:
  rabbitmq:
    version: "4.2"
    broker: {net_ticktime: 8}
    queue: {x-queue-type: classic}
    producer: {heartbeat: 3}
    consumer: {heartbeat: 5}
faults:
  - {at: 41221ms, duration: 8165ms, action: kill, selector: primary}
  - {at: 70886ms, duration: 13012ms, action: kill, selector: primary}
  - {at: 106539ms, duration: 13731ms, action: kill, selector: primary}
