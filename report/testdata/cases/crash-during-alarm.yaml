# The alarm holds from before the crash until after it, so it decides the length.
name: crash-during-alarm
duration: 90s
systems:
  rabbitmq: {version: "3.13"}
streams: [{name: q, producers: [{rate: 30}], consumers: [{count: 2, prefetch: 10, process: 40ms}]}]
faults: [{at: 15s, duration: 30s, action: memory, selector: n2, used: 90%}, {at: 25s, duration: 10s, action: kill, selector: n1}]
x-must:
  - {side: write, kind: down, entry: resumed, rule: rabbitmq.memory-alarm, host: n2, for: 29..31}
