# An operator has deleted the stream before the wipe.
name: consumed-log-deleted
duration: 30s
streams: [{name: o, partitions: 1, producers: [{rate: [{from: 0s, rate: 5}, {from: 4s, rate: 0}]}], consumers: [{count: 1}]}]
systems:
  rabbitmq: {version: "3.13", nodes: 1, queue: {x-queue-type: stream}, consumer: {prefetch: 100}}
faults:
  - {at: 12s, selector: n1, action: wipe, duration: 1s}
operations:
  - {at: 8s, do: delete-queue, queue: o-0}
x-must:
  - {metric: acked, value: 1..}
x-must-not:
  - {harm: discarded}
