# Members that have rejoined do not hold a rebalance up.
name: second-cooperative-round
duration: 120s
systems:
  kafka: {version: "3.1", coordination: zookeeper, consumer: {session.timeout.ms: 10000, partition.assignment.strategy: cooperative-sticky}}
streams: [{name: ev, partitions: 6,  producers: [{rate: 60, keys: 60}], consumers: [{count: 2, process: 20ms}, {start: 25s, process: 20ms}]}]
faults: [{at: 20s, duration: 30s, action: pause, selector: consumer-0, },]
x-must:
  - {side: read, kind: down, rule: kafka.rebalance-heartbeat, from: 50.., for: ..3.5}
x-must-not:
  - {rule: kafka.rebalance-awaits-poll}
