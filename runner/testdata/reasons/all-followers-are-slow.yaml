name: all-followers-are-slow
duration: 12s
systems:
  kafka: {version: "4.1"}
workload: {producerRate: 10}
faults:
  - {at: 3s, duration: 6s, action: delay, selector: primary, port: replication, latency: 400ms}
x-reasons:
  - "between broker-1 and broker-2 (likewise for broker-3), and the leader waits for every in-sync follower"
