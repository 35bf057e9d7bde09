# A frozen master that resumes does not become master again.
name: thawed-master-is-not-elected
duration: 60s
systems:
  rocketmq: {version: "4.9", mode: dledger}
streams:
  - {name: t0, producers: [{rate: 10, send: sync}], consumers: [{count: 1}]}
faults: [{at: 10s, action: pause, selector: "primary", duration: 15s}]
x-race:
  - {event: fault, host: broker-a-0}
x-must:
  - {event: takes-over, at: 15..30}
x-must-not:
  - {event: takes-over, host: broker-a-0}
  - {text: "split brain"}
