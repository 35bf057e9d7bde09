name: seed-24
duration: 41s
drain: {quiet: 35s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n3, count: 1, rate: 20}], consumers: [{at: n3, count: 1, prefetch: 1, process: 0ms}]}
systems:
  rabbitmq:
    version: "4.2"
    broker: {net_ticktime: 12}
    queue: {x-queue-type: quorum}
    producer: {heartbeat: 3}
    consumer: {heartbeat: 3}
faults:
  - {at: 3613ms, duration: 9810ms, action: partition, selector: n1}
  - {at: 4854ms, duration: 13546ms, action: pause, selector: n3}
  - {at: 8382ms, duration: 19146ms, action: kill, selector: n2}
