# The last second before a crash is no different from the others.
name: unconfirmed-messages-in-memory
duration: 100s
systems:
  rabbitmq: {version: "3.6", nodes: 1}
streams: [{name: t0, partitions: 1, producers: [{rate: 50, confirms: false}], consumers: [{start: drain}]}]
faults: [{at: 15s, duration: 5s, action: stop, selector: "n1"}, {at: 50s, duration: 12s, action: disk-stall, selector: "n1"}, {at: 60s, duration: 10s, action: kill, selector: "n1"}, ]
x-must:
  - {harm: lost, rule: harm.not-written, host: n1}
x-must-not:
  - {rule: harm.under-way}
