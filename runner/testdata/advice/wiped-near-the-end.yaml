# Only the test message meets the missing queue.
name: wiped-near-the-end
duration: 60s
workload: {producerRate: 5}
systems:
  rabbitmq: {version: "4.2", nodes: 1}
faults:
  - {at: 34s, duration: 10s, action: wipe, selector: n1}
