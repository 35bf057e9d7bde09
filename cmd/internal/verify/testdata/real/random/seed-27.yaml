name: seed-27
duration: 29s
drain: {quiet: 18s}
streams:
  - {home: n1, messageSize: 200B, name: t,
     producers: [{at: n3, count: 1, rate: 30, resend: unknown}], consumers: [{at: n2, count: 1, prefetch: 1, process: 10ms, start: drain}]}
systems:
  rabbitmq:
    version: "4.2"
    broker: {net_ticktime: 8}
    queue: {x-queue-type: classic}
    producer: {delivery_mode: 1}
    consumer: {heartbeat: 5}
faults:
  - {at: 7751ms, duration: 7957ms, action: stop, selector: n1}
