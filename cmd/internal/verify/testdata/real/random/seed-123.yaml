name: seed-123
duration: 120s
drain: {quiet: 35s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n1, count: 1, rate: 30, resend: unknown}], consumers: [{at: n3, count: 1, prefetch: 1, process: 0ms}]}
systems:
  rabbitmq:
    version: "4.2"
    broker: {net_ticktime: 12}
    queue: {x-queue-type: quorum}
    producer: {heartbeat: 5}
    consumer: {heartbeat: 3}
faults:
  - {at: 42686ms, duration: 10438ms, action: kill, selector: primary}
  - {at: 71151ms, duration: 8381ms, action: kill, selector: primary}
  - {at: 97931ms, duration: 8217ms, action: kill, selector: primary}
