# The error handler gives up by itself.
name: heartbeat-ends-no-retries
duration: 100s
systems:
  kafka: {version: "4.2"}
streams:
  - {name: e, partitions: 2, producers: [{rate: 40}], consumers: [{count: 2, poison: [p0-400], error.handler.max.retries: 20, group.protocol: consumer}]}
faults: [{at: 20s, action: client-crash, selector: consumer-0, duration: 5s}]
x-must:
  - {side: read, rule: kafka.poison-message, setting: consumer.error.handler.max.retries}
x-must-not:
  - {rule: wait.critical-path}
  - {until: "until the next heartbeat"}
