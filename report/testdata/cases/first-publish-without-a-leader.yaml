# The new leader does not know the channel, so the channel has to find it.
name: first-publish-without-a-leader
duration: 80s
systems:
  rabbitmq: {version: "4.2", queue: {x-queue-type: quorum}}
streams: [{name: t, partitions: 1, producers: [{rate: 100, send: sync}], consumers: [{prefetch: 10}]}]
faults: [{at: 15s, action: pause, selector: n3, duration: 30s}]
operations: [{at: 25s, do: drain-node, node: n1}, {at: 60s, do: revive-node, node: n1}]
x-must:
  - {side: write, kind: down, entry: resumed, length: 20..21}
x-must-not:
  - {side: write, open: true}
