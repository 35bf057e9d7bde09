name: resent
duration: 60s
systems:
  rocketmq: {version: "5.3"}
streams:
  - {name: orders, producers: [{rate: 10, resend: unknown, arrivals: poisson}], consumers: [{orderly: true}]}
faults: [{at: 15s, duration: 2s, action: reset, between: [producer-0, broker-a-0]}]
