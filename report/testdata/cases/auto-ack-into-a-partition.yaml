name: auto-ack-into-a-partition
duration: 40s
systems: {rabbitmq: {version: "3.11", broker: {cluster_partition_handling: pause_minority, net_ticktime: 8}}}
streams: [{name: t, home: n1, producers: [{rate: 10, at: n1}], consumers: [{at: n2, ack: auto}]}]
faults: [{at: 5s, duration: 20s, action: partition, selector: n2}]
x-view: result
x-must:
  - {harm: lost, cause: unreplicated-tail, by: "ack: auto", rule: [harm.separated, harm.not-guaranteed], host: [n2, n1]}
