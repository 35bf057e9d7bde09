name: suspended-master
duration: 70s
systems:
  rabbitmq: {version: "3.8", nodes: 3, broker: {cluster_partition_handling: autoheal, net_ticktime: 10}, policy: {ha-mode: all, ha-sync-mode: automatic}}
streams:
  - {name: orders, home: n1, producers: [{rate: 10, at: n1}, {rate: 10, at: n2}], consumers: [{count: 2, at: n2}]}
faults: [{at: 10s, duration: 25s, action: pause, selector: n1}]
