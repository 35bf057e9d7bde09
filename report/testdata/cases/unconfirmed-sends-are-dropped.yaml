# Without confirms nothing is acknowledged.
name: unconfirmed-sends-are-dropped
duration: 60s
systems:
  rabbitmq: {version: "3.12", producer: {confirms: false}}
streams:
  - {name: t0, producers: [{rate: 10}], consumers: [{count: 1}]}
faults: [{at: 10s, action: kill, selector: "primary", duration: 10s}]
x-says:
  - "rabbitmq 0 s 16.6 s 169"
  - "169 messages, sent from 10.2 s to 26.8 s, are lost"
x-never:
  - "acknowledged"
