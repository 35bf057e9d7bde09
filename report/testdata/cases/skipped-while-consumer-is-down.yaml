# Every message that waited for the dead consumer is skipped. The first is due up to 0.5 s after the crash, and the last as long before the return.
name: skipped-while-consumer-is-down
duration: 100s
systems:
  kafka: {version: "3.9", coordination: kraft, broker: {offsets.retention.minutes: 1, offsets.retention.check.interval.ms: 2000}}
streams: [{name: orders, producers: [{rate: 2}], consumers: [{count: 1, session.timeout.ms: 6000, heartbeat.interval.ms: 1000}]}]
faults: [{at: 5s, action: client-crash, selector: consumer-0, duration: 80s}]
drain: {quiet: 10s}
x-must:
  - {side: read, kind: down, entry: resumed, length: 79..85}
  - {harm: skipped, by: offsets.retention.minutes, count: 160..170}
