# The whole log is still in the page cache when the power fails.
name: consumed-log-unflushed
duration: 30s
streams: [{name: o, partitions: 1, producers: [{rate: [{from: 0s, rate: 5}, {from: 4s, rate: 0}]}], consumers: [{count: 1}]}]
systems:
  rabbitmq: {version: "3.13", nodes: 1, queue: {x-queue-type: stream}, consumer: {prefetch: 100}}
faults:
  - {at: 12s, selector: primary, action: power-loss, duration: 1s}
x-race:
  - {harm: discarded, count: 20}
x-must:
  - {harm: discarded, rule: harm.not-guaranteed}
