# Since 2.7 no lag timeout helps a leader that cannot reach the controller.
name: isr-cannot-shrink-without-controller
duration: 70s
systems: {kafka: {version: "3.9", coordination: zookeeper}}
streams: [{name: t0, partitions: 1, producers: [{rate: 20}], consumers: [{count: 1}]}]
faults: [{at: 10s, duration: 55s, action: partition, between: [broker-1, broker-2]},{at: 10s, duration: 55s, action: partition, between: [broker-1, broker-3]}]
x-must:
  - {side: write, rule: [kafka.shrink-needs-controller, kafka.cut-from-controller], host: broker-1}
x-must-not:
  - {rule: kafka.followers-cut-off}
