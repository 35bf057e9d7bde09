name: seed-63
duration: 33s
drain: {quiet: 18s}
streams:
  - {home: n1, messageSize: 200B, name: t,
     producers: [{at: n2, count: 1, rate: 20}], consumers: [{at: n3, count: 1, prefetch: 10, process: 10ms, start: drain}]}
systems:
  rabbitmq:
    version: "4.2"
    broker: {net_ticktime: 12}
    queue: {x-queue-type: classic}
    producer: {delivery_mode: 1, heartbeat: 5}
    consumer: {heartbeat: 3}
faults:
  - {at: 4582ms, duration: 7305ms, action: kill, selector: n1}
  - {at: 9717ms, duration: 16677ms, action: pause, selector: n3}
