# The crash of another producer is not what remains of this downtime.
name: reruns-compare-the-same-producers
duration: 90s
systems:
  kafka: {version: "4.1", topic: {replication.factor: 3, min.insync.replicas: 2}, producer: {request.timeout.ms: 60000, enable.idempotence: false}}
streams:
  - {name: ev, partitions: 3, producers: [{count: 2, rate: 80, keys: 50}], consumers: [{count: 1}]}
faults:
  - {at: 10s, action: partition, between: [broker-2, producers], direction: to, duration: 30s}
  - {at: 25s, action: client-crash, selector: producer-0, duration: 5s}
x-reruns: true
x-must:
  - {side: write, kind: down, client: producer-1, needs: fault-1, remains: ..1}
x-must-not:
  - {client: producer-1, remains: 1..}
