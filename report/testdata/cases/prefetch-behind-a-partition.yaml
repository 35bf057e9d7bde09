# The queue assigns messages to a consumer whose node it cannot reach.
name: prefetch-behind-a-partition
duration: 130s
systems:
  rabbitmq: {version: "4.3", queue: {x-queue-type: quorum}}
streams: [{name: t0, partitions: 1, producers: [{rate: 60, at: n2}], consumers: [{at: n1, prefetch: 30, process: 10ms}, {at: n3, prefetch: 30, process: 10ms}]}]
faults: [{at: 20s, duration: 80s, action: partition, selector: n1, },]
x-must:
  - {harm: reordered, rule: [harm.held-up, harm.separated], host: [n1, n3]}
