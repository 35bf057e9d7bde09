# Two producers go on writing to broker-b.
name: queue-down-for-some-producers
duration: 280s
systems:
  rocketmq: {version: "4.5", brokerGroups: 2}
streams:
  - {name: t0, partitions: 4, producers: [{count: 4, rate: 40, send: sync, maxInFlight: 8}], consumers: [{count: 2}]}
faults:
  - {at: 20s, action: power-loss, selector: broker-a-0+namesrv-1, mode: all, duration: 180s}
x-must:
  - {side: write, kind: down, partitions: 4, length: 180..}
x-must-not:
  - {side: write, kind: down, partitions: 5.., length: 180..}
