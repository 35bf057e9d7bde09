# Latency stops writes only through a timeout.
name: latency-beyond-connect-timeout
duration: 80s
systems:
  rocketmq: {version: "4.9"}
streams:
  - {name: ev, partitions: 4, producers: [{rate: 50, resend: unknown}], consumers: [{count: 1}]}
faults:
  - {at: 15s, duration: 25s, action: delay, between: [producers, brokers], latency: 1500ms, jitter: 1s}
x-race:
  - {side: write, rule: rocketmq.connect-timeout}
x-must:
  - {side: write, rule: rocketmq.connect-timeout, names: 3000}
