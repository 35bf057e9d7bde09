# Confirms would not have revealed the loss.
name: unrouted-without-confirms
duration: 80s
systems:
  rabbitmq: {version: "3.8"}
streams: [{name: t0, partitions: 1, home: n1, producers: [{rate: 150, confirms: false, at: n2}], consumers: [{at: n3, prefetch: 50}]}]
faults: [{at: 15s, duration: 20s, action: stop, selector: n1}]
x-view: result
x-must:
  - {harm: lost, cause: acked-while-home-down, by: "confirms: false", rule: harm.not-guaranteed}
