# The master stays healthy: only the node of the producer is cut off from it.
name: partial-partition-promotes-no-mirror
duration: 150s
streams:
  - name: q
    home: n1
    producers: [{rate: 50, at: n2}]
    consumers: [{count: 1, at: n3, prefetch: 30}]
systems:
  rabbitmq: {version: "3.8", broker: {cluster_partition_handling: pause_minority, net_ticktime: 20}, policy: {ha-mode: all, ha-sync-mode: automatic}}
faults:
  - {at: 20s, duration: 60s, action: partition, between: [n1, n2]}
x-must:
  - {side: write, rule: [rabbitmq.master-unreachable, common.network-partition], host: [n2, n1], setting: broker.net_ticktime}
x-must-not:
  - {rule: rabbitmq.master-net-tick}
  - {rule: rabbitmq.promoting}
  - {rule: rabbitmq.promoted}
  - {event: takes-over, at: ..40}
