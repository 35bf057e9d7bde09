# The election is over at once, but its result does not arrive.
name: new-leader-cut-off-from-controller
duration: 70s
seed: 2
systems: {kafka: {version: "2.4"}}
streams: [{name: t0, partitions: 3, producers: [{rate: 20}], consumers: [{count: 1}]}]
faults: [{at: 5s, duration: 50s, action: partition, between: [broker-2, controller]},{at: 10s, duration: 30s, action: stop, selector: broker-1}]
x-says:
  - "broker-2 has not learnt that it is the new leader"
  - "broker-3 has not reconnected to broker-2 yet"
x-never:
  - "is electing a leader"
