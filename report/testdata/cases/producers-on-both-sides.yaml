# Two producers resume together, for different reasons.
name: producers-on-both-sides
duration: 200s
systems:
  rabbitmq: {version: "3.7", broker: {cluster_partition_handling: pause_minority}, policy: {ha-mode: all, ha-sync-mode: automatic}}
streams:
  - {name: t0, partitions: 1, producers: [{count: 3, rate: 30}], consumers: [{at: n2}]}
faults:
  - {at: 10s, action: partition, selector: n2, duration: 130s}
  - {at: 95s, action: kill, selector: n2, duration: 3s}
x-must:
  - {side: write, rule: rabbitmq.silent-mirror, host: n2, setting: broker.net_ticktime}
