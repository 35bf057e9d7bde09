# The nacks are the result of the partition as much as of the pause.
name: nacks-after-a-partition
duration: 70s
systems:
  rabbitmq: {version: "3.12", broker: {cluster_partition_handling: pause_minority, net_ticktime: 15}}
streams:
  - {name: t0, producers: [{rate: 10, at: n2}], consumers: [{count: 1, at: n3}]}
faults: [{at: 10s, action: partition, selector: "primary", duration: 35s}]
x-must:
  - {harm: unknown, status: basic.nack, rule: common.network-partition, host: [n1, n2]}
  - {harm: unknown, status: basic.nack, rule: rabbitmq.pause-minority}
