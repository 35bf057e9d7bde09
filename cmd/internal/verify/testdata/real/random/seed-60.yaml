name: seed-60
duration: 28s
drain: {quiet: 35s}
streams:
  - {home: n1, messageSize: 200B, name: t,
     producers: [{at: n1, count: 1, rate: 20}], consumers: [{at: n2, count: 1, prefetch: 100, process: 0ms}]}
systems:
  rabbitmq:
    version: "4.2"
    broker: {net_ticktime: 12}
    queue: {x-queue-type: quorum}
faults:
  - {at: 6676ms, duration: 12752ms, action: pause, selector: n1}
  - {at: 9487ms, duration: 11978ms, action: partition, selector: n2, clients: majority}
