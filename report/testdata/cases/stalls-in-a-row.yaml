# Consecutive stalls are one outage, because no break between them lasts for the slo.
name: stalls-in-a-row
duration: 120s
systems:
  rocketmq: {version: "4.7.1", mode: classic}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 60, send: sync, maxInFlight: 8}], consumers: [{count: 2, process: 5ms}]}
faults:
  - {at: 20s, duration: 45s, action: delay, between: [consumer-1, brokers], latency: 2s}
operations:
  - {at: 30s, do: restart-client, selector: consumer-0, took: 10s}
x-must:
  - {side: read, kind: down, rule: common.latency, length: 41..53}  # 45 s of delay, in stalls of one or two round trips of 4 s
