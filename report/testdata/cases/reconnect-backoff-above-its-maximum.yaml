# The initial backoff decides if the maximum is lower.
name: reconnect-backoff-above-its-maximum
duration: 70s
systems: {kafka: {version: "2.4", topic: {replication.factor: 1}}}
streams: [{name: t0, partitions: 3, producers: [{rate: 20, reconnect.backoff.ms: 10000}], consumers: [{reconnect.backoff.ms: 10000}]}]
faults: [{at: 10s, duration: 7s, action: stop, selector: broker-1}]
x-says:
  - "has not reconnected to broker-1 yet"
  - "s, reconnect.backoff.ms=10000)"
