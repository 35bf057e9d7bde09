# The nacks are the result of the partition as much as of the pause.
name: nacks-after-a-partition
duration: 70s
systems:
  rabbitmq: {version: "3.12", broker: {cluster_partition_handling: pause_minority, net_ticktime: 15}}
streams:
  - {name: t0, producers: [{rate: 10, at: n2}], consumers: [{count: 1, at: n3}]}
faults: [{at: 10s, action: partition, selector: "primary", duration: 35s}]
x-says:
  - "372 sends get a basic.nack from 27.1 s to 47.1 s"
  - "for 171 of them, a network partition separates n2 from n1"
