# A broker that cannot reach the controller cannot ask to leave the ISR.
name: isolated-broker-is-stopped
duration: 90s
systems:
  kafka: {version: "3.9", coordination: kraft, topic: {replication.factor: 3, min.insync.replicas: 2}, producer: {delivery.timeout.ms: 15000, request.timeout.ms: 10000}}
streams:
  - {name: ev, partitions: 3, producers: [{rate: 100}], consumers: [{count: 2}]}
faults:
  - {at: 15s, action: partition, selector: broker-1, clients: majority, duration: 35s}
  - {at: 17s, action: stop, selector: broker-1, duration: 33s}
x-must:
  - {side: write, rule: kafka.failed-follower, host: broker-1, setting: broker.broker.session.timeout.ms}
x-must-not:
  - {rule: kafka.follower-stopping}
