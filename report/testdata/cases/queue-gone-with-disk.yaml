# Messages are unroutable because their queue went with the disk.
name: queue-gone-with-disk
duration: 90s
systems:
  rabbitmq: {version: "3.13", nodes: 1}
streams: [{name: t0, partitions: 1, producers: [{rate: 50}], consumers: [{prefetch: 50, process: 25ms}]}]
faults: [{at: 20s, action: wipe, selector: n1, duration: 5s}, ]
x-must:
  - {harm: lost, cause: unroutable, by: "mandatory: false", rule: [rabbitmq.queue-deleted, harm.not-guaranteed]}
