# The timeline tells why the group rebalances, and lag names no timer that did not expire.
name: rebootstrap-starts-a-rebalance
seed: 2
duration: 200s
systems:
  kafka: {version: "4.1", consumer: {enable.auto.commit: false}}
streams: [{name: t, partitions: 8, producers: [{rate: 40, keys: 100}], consumers: [{count: 8, process: 20ms}]}]
faults: [{at: 30s, action: power-loss, selector: brokers, mode: all, duration: 10s}]
x-must:
  - {event: reads, names: metadata.recovery.strategy=rebootstrap}
x-must-not:
  - {names: max.poll.interval.ms}
