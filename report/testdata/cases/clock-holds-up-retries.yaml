# A clock that goes back delays scheduled retries.
name: clock-holds-up-retries
duration: 120s
systems:
  rocketmq: {version: "4.9"}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 40, send: sync, maxInFlight: 4}], consumers: [{fail: 5%}]}
faults:
  - {at: 30s, duration: 50s, action: clock-jump, selector: primary, by: -60s}
x-must:
  - {side: read, rule: rocketmq.clock-went-back}
