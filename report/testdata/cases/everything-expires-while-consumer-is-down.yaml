# No message survives the stall, but reads were down.
name: everything-expires-while-consumer-is-down
duration: 70s
systems:
  kafka: {version: "3.9", coordination: kraft, topic: {retention.ms: 10000, segment.ms: 5000}, broker: {log.retention.check.interval.ms: 5000}}
streams:
  - {name: t0, producers: [{rate: 10}], consumers: [{count: 1}]}
faults: [{at: 10s, action: client-crash, selector: "consumer-0", duration: 40s}]
x-must:
  - {side: read, kind: down, entry: resumed, length: 40..45}
  - {harm: lost, expired: true, from: 9..11, count: 400..450}
