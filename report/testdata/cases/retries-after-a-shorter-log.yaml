# The log loses its end, but it is the retries that change the order.
name: retries-after-a-shorter-log
duration: 120s
systems:
  kafka: {version: "2.7", topic: {min.insync.replicas: 2}}
streams:
  - {name: t0, partitions: 3, producers: [{rate: 60, acks: all}], consumers: [{count: 1}]}
faults:
  - {at: 20s, duration: 10s, action: power-loss, selector: brokers+zookeeper}
  - {at: 25s, duration: 45s, action: partition, between: [brokers, zookeeper]}
x-race:
  - {harm: reordered}
x-must:
  - {harm: reordered, by: max.in.flight.requests.per.connection=5, rule: harm.not-guaranteed}
