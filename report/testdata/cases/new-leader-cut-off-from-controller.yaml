# The election is over at once, but its result does not arrive.
name: new-leader-cut-off-from-controller
duration: 70s
seed: 2
systems: {kafka: {version: "2.4"}}
streams: [{name: t0, partitions: 3, producers: [{rate: 20}], consumers: [{count: 1}]}]
faults: [{at: 5s, duration: 50s, action: partition, between: [broker-2, controller]},{at: 10s, duration: 30s, action: stop, selector: broker-1}]
x-must:
  - {side: write, rule: kafka.leader-uninformed, host: broker-2}
  - {side: read, rule: kafka.follower-reconnecting, host: [broker-3, broker-2]}
x-must-not:
  - {rule: kafka.electing}
