name: seed-15
duration: 39s
drain: {quiet: 35s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n2, count: 2, rate: 30}], consumers: [{at: n3, count: 1, prefetch: 10, process: 0ms}]}
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: pause_minority, net_ticktime: 8}
    queue: {x-queue-type: quorum}
    producer: {heartbeat: 5}
faults:
  - {at: 7483ms, duration: 15018ms, action: kill, selector: n1}
  - {at: 14277ms, duration: 9622ms, action: partition, selector: n3}
  - {at: 20704ms, duration: 12147ms, action: client-crash, selector: consumer-0}
