name: seed-66
duration: 33s
drain: {quiet: 35s}
streams:
  - {home: n1, messageSize: 1KiB, name: t,
     producers: [{at: n2, count: 1, rate: 20}], consumers: [{at: n1, count: 1, prefetch: 1, process: 10ms}]}
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: autoheal, net_ticktime: 8}
    queue: {x-queue-type: classic}
    policy: {ha-mode: all, ha-sync-mode: automatic}
faults:
  - {at: 4190ms, duration: 15677ms, action: partition, selector: n1}
  - {at: 5869ms, duration: 16913ms, action: partition, selector: n3}
  - {at: 7109ms, duration: 19542ms, action: client-crash, selector: consumer-0}
