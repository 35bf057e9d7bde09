# Staggered stalls are told once.
name: slow-member-rebalances-late
duration: 90s
systems: {rocketmq: {version: "4.8.0", mode: classic}}
streams: [{name: t, partitions: 8, producers: [{rate: 60, send: sync}], consumers: [{process: 10ms},{process: 10ms, start: 30s}]}]
faults: [{at: 25s, action: delay, latency: 2s, between: [consumer-0, brokers], duration: 30s}]
x-must:
  - {harm: duplicate, rule: rocketmq.self-assigned}
x-must-not:
  - {text: "the same as the previous one"}
