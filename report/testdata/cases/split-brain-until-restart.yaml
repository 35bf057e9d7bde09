# Confirmed messages wait on the other side until it discards them.
name: split-brain-until-restart
duration: 110s
systems:
  rabbitmq: {version: "3.6", broker: {net_ticktime: 10}, policy: {ha-mode: all}}
streams: [{name: t0, partitions: 1, producers: [{rate: 60, at: n2}], consumers: [{at: n1}]}]
faults: [{at: 15s, duration: 20s, action: partition, selector: n2}, ]
operations: [{at: 70s, do: restart, order: [n2]}]
x-must:
  - {outage: read, from: 14..16, to: 70..72}
  - {harm: lost, to: 69..71, setting: broker.cluster_partition_handling}
