# Only the delay makes one consumer overtake the other.
name: reordered-by-slow-consumer-link
duration: 60s
systems:
  rabbitmq: {version: "3.12", queue: {x-queue-type: quorum}}
streams: [{name: t0, partitions: 1, producers: [{rate: 40}], consumers: [{count: 2, prefetch: 10}]}]
faults: [{at: 10s, duration: 10s, action: delay, between: [consumer-0, brokers], latency: 300ms}]
x-must:
  - {harm: reordered, rule: [harm.held-up, harm.slow-link]}
