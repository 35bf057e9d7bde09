# Expired messages do not shorten the downtime, and are told once.
name: expiry-while-consumer-is-down
duration: 60s
systems:
  rabbitmq: {version: "3.13", queue: {x-message-ttl: 5000}}
streams:
  - {name: t0, producers: [{rate: 10}], consumers: [{count: 1}]}
faults: [{at: 10s, action: client-crash, selector: "consumer-0", duration: 20s}]
x-says:
  - "reads resume after 20.0 s of downtime"
  - "150 messages, acknowledged from 10.0 s to 24.9 s, expire before they are consumed"
x-never:
  - "as configured"
