# A few sends are acknowledged during the downtime.
name: trickle-is-told
duration: 60s
systems:
  rabbitmq: {version: "3.13", queue: {x-queue-type: quorum}}
streams:
  - {name: t0, producers: [{rate: 10, send: sync}], consumers: [{count: 1}]}
faults: [{at: 10s, action: delay, selector: "primary", duration: 30s, latency: 700ms}]
x-must:
  - {side: write, kind: down, entry: resumed, trickle: 1..}
  - {event: resumed, text: "messages got through)"}
