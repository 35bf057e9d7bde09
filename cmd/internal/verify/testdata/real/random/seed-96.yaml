name: seed-96
duration: 41s
drain: {quiet: 35s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n1, count: 1, rate: 20}], consumers: [{at: n2, count: 1, prefetch: 1, process: 0ms}]}
systems:
  rabbitmq:
    version: "4.2"
    broker: {net_ticktime: 12}
    queue: {x-queue-type: quorum}
    producer: {heartbeat: 5}
faults:
  - {at: 3931ms, duration: 19190ms, action: partition, selector: n1}
  - {at: 10838ms, duration: 11844ms, action: stop, selector: n2}
  - {at: 19454ms, duration: 15146ms, action: partition, selector: n3, clients: majority}
