name: seed-51
duration: 25s
drain: {quiet: 35s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n3, count: 1, rate: 30}], consumers: [{at: n3, count: 1, prefetch: 100, process: 10ms}]}
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: autoheal, net_ticktime: 8}
    queue: {x-queue-type: quorum}
    producer: {heartbeat: 5}
faults:
  - {at: 4334ms, duration: 12768ms, action: partition, between: [n1, producers]}
  - {at: 6320ms, duration: 11939ms, action: pause, selector: n3}
