# The initial backoff decides if the maximum is lower.
name: reconnect-backoff-above-its-maximum
duration: 70s
systems: {kafka: {version: "2.4", topic: {replication.factor: 1}}}
streams: [{name: t0, partitions: 3, producers: [{rate: 20, reconnect.backoff.ms: 10000}], consumers: [{reconnect.backoff.ms: 10000}]}]
faults: [{at: 10s, duration: 7s, action: stop, selector: broker-1}]
x-must:
  - {side: write, rule: kafka.reconnecting, host: broker-1, setting: producer.reconnect.backoff.ms}
  - {side: write, rule: kafka.reconnecting, setting: producer.reconnect.backoff.ms=10000}
