# These consumers keep the order until a backlog is released.
name: reordered-in-burst-after-failover
duration: 60s
systems:
  rabbitmq: {version: "3.12", queue: {x-queue-type: quorum}}
streams: [{name: t0, partitions: 1, producers: [{rate: 40}], consumers: [{count: 2, prefetch: 10, process: 10ms}]}]
faults: [{at: 10s, duration: 10s, action: kill, selector: primary}]
x-says:
  - "delivered in a burst after a failover"
