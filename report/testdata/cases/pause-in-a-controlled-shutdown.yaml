# No session has to expire.
name: pause-in-a-controlled-shutdown
duration: 90s
slo: 100ms
systems: {kafka: {version: "3.4", assignment: [[1, 2, 3], [2, 3, 1], [3, 1, 2]], coordination: zookeeper, topic: {min.insync.replicas: 2}, consumer: {enable.auto.commit: false}}}
streams: [{name: t0, partitions: 4, producers: [{rate: 100}], consumers: [{count: 2, process: 10ms}]}]
operations: [{at: 10s, do: restart, order: [broker-1, broker-2, broker-3], wait: ready, pause: 5s}, {at: 15s, do: restart-client, selector: consumers, took: 8s, pause: 5s}]
x-race:
  - {side: write, kind: down, host: broker-3}
x-must:
  - {side: write, kind: down, rule: kafka.follower-stopping, host: broker-3}
x-must-not:
  - {names: zookeeper.session.timeout.ms}
