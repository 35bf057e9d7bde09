# A quorum queue deletes a message when it sends it to a consumer with automatic acknowledgement.
name: rabbitmq-quorum-auto-ack
duration: 10s
systems:
  rabbitmq: {version: "4.0", nodes: 1, queue: {x-queue-type: quorum}}
streams: [{name: t0, producers: [{rate: 10}], consumers: [{fail: 20%, ack: auto}]}]
expect: {all: [lost > 0]}
