# Partition handling has no effect with Khepri.
name: khepri-never-pauses
duration: 60s
systems: {rabbitmq: {version: "4.2", queue: {x-queue-type: quorum}, broker: {cluster_partition_handling: pause_minority, net_ticktime: 10}}}
streams: [{name: t0, partitions: 1, home: n1, producers: [{rate: 10, at: n1}], consumers: [{at: n3}]}]
faults: [{at: 10s, duration: 30s, action: partition, groups: [[n1], [n2, n3]]}]
x-must:
  - {side: write, rule: rabbitmq.minority-keeps-running, host: n1}
x-must-not:
  - {rule: rabbitmq.minority-not-paused-yet}
  - {rule: rabbitmq.pause-minority}
  - {event: failure, host: n1, text: pauses}
