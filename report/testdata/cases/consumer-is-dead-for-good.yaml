# A permanent crash outlasts the load, and the messages that expire meanwhile show the outage.
name: consumer-is-dead-for-good
duration: 20s
systems:
  rabbitmq: {version: "3.12", nodes: 1, queue: {x-message-ttl: 2000}}
streams: [{name: orders, producers: [{rate: 1}], consumers: [{count: 1}]}]
faults: [{at: 5s, action: client-crash, selector: consumer-0, permanent: true}]
drain: {quiet: 10s}
x-must:
  - {side: read, kind: down, open: true, length: 13..16}
  - {harm: lost, expired: true, count: 14..16, from: 4..6}
  - {text: "1 message/s"}
x-must-not:
  - {side: read, kind: down, entry: resumed}
