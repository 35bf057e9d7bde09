# A slow follower lets batches through throughout.
name: slow-is-not-down
duration: 70s
workload: {producerRate: 30}
systems: {kafka: {version: "3.9", coordination: kraft, topic: {min.insync.replicas: 2}}}
faults: [{at: 15s, duration: 30s, action: delay, selector: broker-3, latency: 800ms}]
x-must:
  - {side: write, rule: [kafka.all-followers, common.latency], host: [broker-1, broker-3], names: 1.6}
  - {side: write, kind: degraded}
x-must-not:
  - {kind: down}
