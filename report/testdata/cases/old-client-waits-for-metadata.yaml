# A connection attempt without a timeout ends with the periodic refresh of the metadata.
name: old-client-waits-for-metadata
duration: 70s
systems:
  kafka: {version: "0.10", topic: {replication.factor: 2}, producer: {request.timeout.ms: 500, metadata.max.age.ms: 20000, reconnect.backoff.ms: 1000}}
streams:
  - {name: ev, partitions: 3, producers: [{count: 5, rate: 100, send: sync, missed: drop}], consumers: [{count: 1}]}
faults:
  - {at: 15s, action: power-loss, selector: broker-2, duration: 30s}
x-must:
  - {side: write, rule: kafka.connecting-to-former-leader, setting: producer.metadata.max.age.ms=20000}
