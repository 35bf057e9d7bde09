# The returns have a cause that the downtime does not tell.
name: returned-while-peers-start
duration: 100s
systems:
  rabbitmq: {version: "3.7", broker: {cluster_partition_handling: pause_minority}, policy: {ha-mode: exactly, ha-params: 2, ha-promote-on-failure: when-synced}}
streams:
  - {name: ev, partitions: 3, producers: [{rate: 50, mandatory: true}], consumers: [{count: 1}]}
faults:
  - {at: 20s, action: stop, process: app, selector: brokers, mode: all, duration: 20s}
x-must:
  - {side: write, rule: rabbitmq.no-mirror}
  - {harm: failed, rule: rabbitmq.no-mirror}
