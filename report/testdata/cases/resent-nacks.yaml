# The times of the harm are not those of the first nacks.
name: resent-nacks
duration: 60s
systems:
  rabbitmq: {version: "3.13"}
streams:
  - {name: t, queue: {x-max-length: 200, x-overflow: reject-publish}, producers: [{rate: 50, resend: unknown}], consumers: [{start: drain}]}
x-must:
  - {event: harm, text: "only the last attempts"}
