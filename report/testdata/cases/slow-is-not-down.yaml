# A slow follower lets batches through throughout: one at least every two round trips of 1.6 s, which is within the slo.
name: slow-is-not-down
duration: 70s
workload: {producerRate: 30}
slo: 3500ms
systems: {kafka: {version: "3.9", coordination: kraft, topic: {min.insync.replicas: 2}}}
faults: [{at: 15s, duration: 30s, action: delay, selector: broker-3, latency: 800ms}]
x-must:
  - {side: write, rule: [kafka.all-followers, common.latency], host: [broker-1, broker-3], names: 1.6}
  - {side: write, kind: degraded}
x-must-not:
  - {kind: down}
