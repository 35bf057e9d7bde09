# The failover that follows is not what harmed the send.
name: in-flight-when-the-leader-dies
duration: 10s
systems:
  kafka: {version: "3.9", coordination: kraft, producer: {retries: 0, enable.idempotence: false}}
streams: [{name: orders, producers: [{rate: 20}], consumers: [{count: 1}]}]
faults: [{at: 2s, action: delay, between: [producer-0, broker-1], latency: 40ms}, {at: 5s, action: kill, selector: primary}]
x-must:
  - {harm: unknown, rule: harm.down-in-flight, host: broker-1}
  - {event: harm, names: retries=0}
x-must-not:
  - {harm: unknown, rule: kafka.leader-not-fenced}
