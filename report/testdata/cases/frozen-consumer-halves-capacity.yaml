# The frozen consumer holds ten messages; the backlog is that of the other one.
name: frozen-consumer-halves-capacity
duration: 100s
systems:
  rabbitmq: {version: "4.2"}
streams: [{name: q, queue: {x-queue-type: quorum, x-max-length: 300, x-overflow: reject-publish}, producers: [{rate: 60}], consumers: [{count: 2, prefetch: 10, process: 25ms}]}]
faults: [{at: 15s, duration: 40s, action: pause, selector: consumer-0}]
x-must:
  - {side: read, rule: backlog.capacity, host: consumer-1, names: 40}
