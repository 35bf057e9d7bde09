name: seed-9
duration: 35s
drain: {quiet: 35s}
streams:
  - {home: n1, messageSize: 200B, name: t,
     producers: [{at: n3, count: 1, rate: 30}], consumers: [{at: n2, count: 1, prefetch: 1, process: 0ms}]}
systems:
  rabbitmq:
    version: "4.2"
    broker: {net_ticktime: 12}
    queue: {x-queue-type: classic}
    consumer: {heartbeat: 5}
faults:
  - {at: 3483ms, duration: 17520ms, action: stop, selector: n1}
  - {at: 6022ms, duration: 11721ms, action: partition, selector: n3}
