# The election is downtime, however slow the service after it is.
name: election-before-slow-service
duration: 100s
systems:
  rabbitmq: {version: "3.11", queue: {x-queue-type: quorum}}
streams: [{name: t0, partitions: 1, home: n2, producers: [{rate: 100, at: n1, confirms: false}], consumers: [{at: n3, prefetch: 50}]}]
faults: [{at: 20s, duration: 30s, action: pause, selector: "n2"}, {at: 15s, duration: 50s, action: disk-slow, selector: "n3", latency: 300ms}, ]
x-view: result
x-must:
  - {side: read, kind: down, entry: resumed, rule: rabbitmq.failure-detector, length: ..15}
