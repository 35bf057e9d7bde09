# The group never read on in the new log, so the reset skipped all of these.
name: reset-over-a-new-log
duration: 140s
systems:
  kafka: {version: "2.4", topic: {replication.factor: 3}}
streams: [{name: ev, partitions: 1, producers: [{rate: 50, acks: all, retries: 5}], consumers: [{process: 25ms}]}]
faults: [{at: 10s, duration: 35s, action: partition, selector: broker-1, port: replication}, {at: 40s, duration: 20s, action: wipe, selector: broker-1}, ]
x-race:
  - {harm: skipped}
x-must:
  - {harm: skipped, rule: kafka.no-commit, setting: consumer.auto.offset.reset}
x-must-not:
  - {rule: kafka.shorter-log}
  - {text: "lost its tail"}
