# The replica that is shutting down is in the ISR, and is elected.
name: stopping-replica-without-controller
duration: 110s
systems:
  kafka: {version: "2.6", brokers: 4, producer: {acks: all}, topic: {replication.factor: 3, min.insync.replicas: 2}}
streams: [{name: t0, partitions: 4, producers: [{rate: 60, keys: 50}], consumers: [{count: 2}]}]
faults: [{at: 12s, duration: 60s, action: kill, selector: broker-4}, ]
operations: [{at: 10s, do: restart, order: [broker-1, broker-2, broker-3], wait: ready, pause: 8s}]
x-must:
  - {event: takes-over, host: broker-2, names: t0-3}
x-must-not:
  - {rule: kafka.none-in-isr}
