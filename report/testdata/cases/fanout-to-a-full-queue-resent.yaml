# One queue rejects each message, and the other keeps every copy.
name: fanout-to-a-full-queue-resent
seed: 1
duration: 25s
systems:
  rabbitmq: {version: "3.13", exchanges: [ev:fanout]}
streams:
  - {name: billing, queue: {bindings: [ev]}, producers: [{rate: 20, exchange: ev, resend: unknown, maxInFlight: 20}], consumers: [{count: 1, prefetch: 20}]}
  - {name: audit, queue: {bindings: [ev], x-max-length: 200, x-overflow: reject-publish}, consumers: [{count: 1, prefetch: 20, group: audit}]}
faults:
  - {at: 10s, duration: 12s, action: client-crash, selector: consumer-1}
x-must:
  - {harm: duplicate, by: resend, rule: harm.not-guaranteed}
x-must-not:
  - {text: twice}
