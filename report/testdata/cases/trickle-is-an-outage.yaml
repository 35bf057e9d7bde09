# Each send takes a round trip of 1.4 s and more, so the few acknowledgements do not end the outage.
name: trickle-is-an-outage
duration: 60s
systems:
  rabbitmq: {version: "3.13", queue: {x-queue-type: quorum}}
streams:
  - {name: t0, producers: [{rate: 10, send: sync}], consumers: [{count: 1}]}
faults: [{at: 10s, action: delay, selector: "primary", duration: 30s, latency: 700ms}]
x-must:
  - {side: write, kind: down, entry: resumed, length: 29..32}
