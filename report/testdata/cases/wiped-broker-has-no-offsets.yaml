# The group resumes on a broker that has lost its disk.
name: wiped-broker-has-no-offsets
duration: 130s
systems:
  rocketmq: {version: "4.9", mode: dledger}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 60, send: sync, maxInFlight: 4}], consumers: [{count: 2}]}
faults:
  - {at: 15s, duration: 5s, action: wipe, selector: replica}
  - {at: 35s, duration: 50s, action: stop, selector: primary}
x-race:   # a consumer takes over a queue while its route leads to the wiped broker
  - {harm: duplicate, rule: rocketmq.offsets-elsewhere}
x-must:
  - {harm: duplicate, rule: rocketmq.offsets-elsewhere, host: [broker-a-0, broker-a-1]}
x-must-not:
  - {rule: rocketmq.local-offsets}
  - {rule: rocketmq.older-pop-offset}
  - {rule: rocketmq.offsets-not-saved}
