name: seed-69
duration: 44s
drain: {quiet: 18s}
streams:
  - {home: n1, messageSize: 200B, name: t,
     producers: [{at: n2, count: 2, rate: 20}], consumers: [{at: n3, count: 1, prefetch: 10, process: 0ms, start: drain}]}
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: autoheal, net_ticktime: 12}
    queue: {x-queue-type: quorum}
    producer: {confirms: false, heartbeat: 3}
faults:
  - {at: 8028ms, duration: 12684ms, action: partition, selector: n2, clients: majority}
  - {at: 13355ms, duration: 16838ms, action: stop, selector: n1}
