# Combined nodes that restart without a controller majority wait for it; their processes are not slow.
name: restart-waits-for-the-quorum
duration: 80s
systems:
  kafka: {version: "4.1", controllers: combined, topic: {min.insync.replicas: 2}, producer: {delivery.timeout.ms: 10000, request.timeout.ms: 5000}}
streams: [{name: pay, partitions: 3, producers: [{rate: 90}], consumers: [{count: 3}]}]
faults: [{at: 15s, duration: 12s, action: kill, selector: brokers, mode: all, stagger: 8s}]
x-race:
  - {side: write, rule: kafka.start-needs-controller, host: broker-1}
x-must:
  - {side: write, rule: [kafka.start-needs-controller, common.members-unavailable], host: [broker-1, broker-2, broker-3]}
x-must-not:
  - {rule: common.starting, host: broker-1, for: 8..}   # longer than a process needs to start
  - {text: "to start"}
