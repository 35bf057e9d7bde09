# Idempotence does not order a send that the producer has given up.
name: expired-request-arrives-late
duration: 160s
systems: {kafka: {version: "2.0", producer: {enable.idempotence: true}}}
streams: [{name: t, partitions: 3, producers: [{count: 2, rate: 60, keys: 30}], consumers: [{count: 1}]}]
faults: [{at: 15s, duration: 70s, action: partition, between: [producer-0, broker-2]}]
x-view: result
x-must:
  - {harm: reordered, by: "a send that timed out", rule: harm.not-guaranteed}
