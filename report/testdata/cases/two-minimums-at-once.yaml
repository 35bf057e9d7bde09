name: two-minimums-at-once
duration: 40s
systems:
  kafka: {version: "3.9", coordination: zookeeper, topic: {min.insync.replicas: 2}}
streams:
  - {name: t, producers: [{rate: 10, transactional.id: tx}]}
faults:
  - {at: 3s, duration: 30s, action: stop, selector: broker-3}
  - {at: 8s, duration: 10s, action: stop, selector: broker-2}
x-view: result
x-must:
  - {side: write, rule: kafka.follower-stopping}
  - {side: write, rule: kafka.below-min-isr}
