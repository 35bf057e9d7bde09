name: seed-132
duration: 47s
drain: {quiet: 35s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n2, count: 1, rate: 30}], consumers: [{at: n2, count: 1, prefetch: 100, process: 10ms}]}
systems:
  rabbitmq:
    version: "4.2"
    broker: {net_ticktime: 8}
    queue: {x-queue-type: quorum}
    producer: {heartbeat: 5}
    consumer: {heartbeat: 3}
faults:
  - {at: 8985ms, duration: 19965ms, action: pause, selector: n1}
  - {at: 15422ms, duration: 16632ms, action: pause, selector: consumer-0}
  - {at: 21447ms, duration: 19443ms, action: pause, selector: n3}
