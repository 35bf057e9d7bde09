name: all-followers-are-slow
duration: 12s
systems:
  kafka: {version: "4.1"}
workload: {producerRate: 10}
faults:
  - {at: 3s, duration: 6s, action: delay, selector: primary, port: replication, latency: 400ms}
x-view: result
x-must:
  - {side: write, rule: [kafka.all-followers, common.likewise, common.latency], host: [broker-1, broker-2, broker-3]}
