# 5.x ignores a threshold above 90.
name: disk-threshold-above-the-cap
duration: 160s
systems:
  rocketmq: {version: "5.3", mode: classic, slaves: 0, broker: {diskSpaceWarningLevelRatio: 99}}
streams: [{name: t0, partitions: 4, producers: [{rate: 30, send: sync}], consumers: [{count: 1}]}]
faults: [{at: 10s, action: disk-full, selector: "primary", duration: 120s, fill: 96%}]
operations: [{at: 80s, do: restart, order: [broker-a-0]}]
x-must:
  - {harm: failed, rule: rocketmq.disk-threshold-cap}
