# Most of the backlog is the burst after the write downtime, although it waits through the read downtime.
name: burst-before-read-downtime
duration: 100s
zones: [a, b, c]
systems:
  rabbitmq: {version: "3.9", broker: {cluster_partition_handling: pause_minority, net_ticktime: 20}, policy: {ha-mode: exactly, ha-params: 2, ha-sync-mode: automatic}}
streams: [{name: stock, home: n1, backlog: {messages: 1000}, producers: [{rate: 50, at: n2}], consumers: [{at: n1, prefetch: 30, process: 12ms}]}]
faults: [{at: 15s, action: partition, selector: zone(a), duration: 60s}]
x-must:
  - {side: read, rule: backlog.burst}
