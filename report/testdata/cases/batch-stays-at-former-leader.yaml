# Fresh metadata does not bring back a batch that is in flight.
name: batch-stays-at-former-leader
duration: 70s
systems: {kafka: {version: "4.1"}}
streams: [{name: t0, partitions: 3, producers: [{rate: 20}], consumers: [{count: 1}]}]
faults: [{at: 5s, duration: 50s, action: partition, between: [broker-2, controller]},{at: 10s, duration: 30s, action: stop, selector: broker-1}]
x-must:
  - {side: write, rule: kafka.request-to-former-leader, setting: producer.request.timeout.ms=30000}
x-must-not:
  - {rule: wait.critical-path}
