# The loss belongs to the first election, not to the later restart.
name: zombie-before-a-restart
duration: 130s
systems:
  kafka: {version: "0.10"}
streams: [{name: orders, partitions: 4, producers: [{rate: 100}], consumers: [{count: 1}]}]
faults: [{at: 20s, duration: 25s, action: partition, between: [controller, zookeeper]}, ]
operations: [{at: 70s, do: restart, order: [broker-1, broker-2, broker-3], wait: ready, pause: 5s}]
x-must:
  - {harm: lost, rule: kafka.deposed-leader, host: [broker-3, broker-1], setting: producer.acks}
x-must-not:
  - {rule: kafka.leader-alone, from: ..69}
