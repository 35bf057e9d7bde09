# Members that wait for one rebalance are told together.
name: many-late-members
duration: 120s
systems: {kafka: {version: '3.6', coordination: kraft, topic: {replication.factor: 3, min.insync.replicas: 2}, consumer: {partition.assignment.strategy: cooperative-sticky, enable.auto.commit: false}}}
streams: [{name: t, partitions: 12, producers: [{rate: 50, keys: 200}], consumers: [{count: 1, process: 50ms}, {count: 11, process: 50ms, start: 30s}]}]
x-must:
  - {side: read, rule: [backlog.overload, backlog.capacity], host: consumer-0, names: [50, 20]}
x-must-not:
  - {rule: backlog.saturated}
