# The message that the producer wrote last has not reached the queue, so no read waits.
name: unconfirmed-message-in-blocked-connection
duration: 30s
systems:
  rabbitmq: {version: "3.9", nodes: 1}
streams: [{name: orders, producers: [{rate: 20, confirms: false}], consumers: [{count: 1}]}]
faults: [{at: 3s, action: memory, selector: n1, used: 90%, duration: 10s}]
x-must:
  - {side: write, kind: down, entry: resumed, length: 9..11}
x-must-not:
  - {blocker: unknown}
  - {side: read, kind: down}
