# The last send fails just as the run ends.
name: connection-closes-at-the-end
duration: 75s
systems:
  rabbitmq: {version: "3.13", nodes: 1}
streams: [{name: t0, partitions: 1, producers: [{rate: 1, send: sync}], consumers: [{count: 6, prefetch: 1, process: 5s}]}]
faults: [{at: 20s, duration: 25s, action: power-loss, selector: "n1"}, ]
x-view: result
x-must:
  - {harm: unknown, status: ShutdownSignalException, to: 75..}
