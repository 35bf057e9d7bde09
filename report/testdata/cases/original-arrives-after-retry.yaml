# A request that timed out in a partition is appended when TCP retransmits it.
name: original-arrives-after-retry
duration: 120s
systems:
  kafka: {version: "4.1", topic: {min.insync.replicas: 2}}
streams:
  - {name: t0, partitions: 6, producers: [{rate: 60, keys: 60, retries: 5, enable.idempotence: false}], consumers: [{count: 2}]}
faults:
  - {at: 15s, duration: 25s, action: reset, between: [producers, broker-1]}
  - {at: 55s, duration: 40s, action: partition, between: [producers, broker-3]}
x-says:
  - "had given up reached the log after its retry"
