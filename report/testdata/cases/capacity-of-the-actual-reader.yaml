# Consumers that swap their partitions have one capacity, which is set against the demand on all of them.
name: capacity-of-the-actual-reader
duration: 150s
systems:
  kafka: {version: "4.1", consumer: {group.protocol: consumer, max.poll.interval.ms: 15000}}
streams:
  - name: emails
    partitions: 4
    producers: [{rate: [{from: 0s, rate: 20}, {from: 20s, rate: 200}, {from: 35s, rate: 20}]}]
    consumers: [{count: 2, process: 40ms}]
x-must:
  - {side: read, rule: [backlog.overload, backlog.group-capacity], names: [200, 2, 50]}
x-must-not:
  - {rule: backlog.local-overload}
