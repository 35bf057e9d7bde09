# The consumer keeps up with the usual rate, so its speed is not the root cause.
name: lag-after-write-downtime
duration: 20s
systems:
  kafka: {version: "3.9", coordination: kraft}
streams: [{name: orders, partitions: 2, producers: [{rate: 40, route: each}], consumers: [{count: 1, process: 15ms}]}]
faults: [{at: 3s, action: partition, between: [producer-0, brokers], duration: 5s}]
x-must:
  - {side: read, rule: backlog.burst}
  - {side: write, rule: client.cut-off, host: producer-0}
