# The cause is the same under both leaders.
name: repeats-across-a-failover
duration: 90s
systems:
  rabbitmq: {version: "4.0", queue: {x-queue-type: quorum, x-max-length: 200, x-overflow: reject-publish}}
streams:
  - {name: t0, partitions: 1, producers: [{rate: 20}], consumers: [{prefetch: 1, process: 40ms, poison: 3%}]}
faults: [{at: 50s, duration: 15s, action: kill, selector: primary}]
x-must:
  - {side: write, kind: down, rule: rabbitmq.quorum-length-limit, to: ..50}
  - {side: write, kind: down, rule: rabbitmq.quorum-length-limit, from: 50..}
