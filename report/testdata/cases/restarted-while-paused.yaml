# The split comes from the restart.
name: restarted-while-paused
duration: 240s
systems:
  rabbitmq: {version: "3.7", broker: {cluster_partition_handling: pause_minority}, policy: {ha-mode: all, ha-sync-mode: automatic}}
streams:
  - {name: t0, partitions: 1, producers: [{rate: 30, count: 3}], consumers: [{count: 1}]}
faults:
  - {at: 20s, action: partition, selector: n2, duration: 140s}
  - {at: 115s, action: kill, selector: n2, duration: 3s}
x-must:
  - {text: "A paused node was restarted"}
x-must-not:
  - {text: "each can still reach"}
