# A synchronous producer has one stall, with the causes of the sends that it was waiting for.
name: serial-producer-stalls-once
seed: 2
duration: 40s
systems:
  kafka: {version: "3.9", coordination: kraft, topic: {min.insync.replicas: 2}}
streams: [{name: orders, partitions: 4, producers: [{rate: 12, send: sync}], consumers: [{count: 1, start: drain}]}]
faults: [{at: 9s, duration: 20s, action: partition, clients: majority, selector: primary}]
x-says:
  - "writes resume after 30.9 s of downtime (only 27 sends were acknowledged)"
  - "stuck on a request to the former leader, broker-1"
  - "sends synchronously"
x-never:
  - "degraded"
  - "for orders-"
