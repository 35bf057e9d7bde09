# They meet stale metadata for a moment, and then wait for the ISR until they expire.
name: unknown-sends-get-their-longest-wait
duration: 25s
systems: {kafka: {version: "3.6", coordination: zookeeper, topic: {replication.factor: 2, min.insync.replicas: 2}, producer: {delivery.timeout.ms: 5000, request.timeout.ms: 3000}}}
streams: [{name: t, partitions: 3, producers: [{count: 2, rate: 60, keys: 50}], consumers: [{count: 1}]}]
operations: [{at: 10s, do: restart, order: [broker-1]}]
x-race:
  - {harm: failed}
  - {harm: unknown}
x-must:
  - {harm: failed, rule: kafka.below-min-isr, setting: topic.min.insync.replicas=2}
  - {harm: unknown, rule: kafka.below-min-isr}
  - {event: harm, names: delivery.timeout.ms=5000}
x-must-not:
  - {rule: kafka.stale-metadata}
