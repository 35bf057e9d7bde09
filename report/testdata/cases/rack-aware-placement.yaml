name: rack-aware-placement
duration: 60s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 256B, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 1}
systems:
  kafka: {version: "4.2", brokers: 6, topic: {min.insync.replicas: 2}, hosts: {broker-1: {broker.rack: a}, broker-2: {broker.rack: a}, broker-3: {broker.rack: b}, broker-4: {broker.rack: b}, broker-5: {broker.rack: c}, broker-6: {broker.rack: c}}}
faults:
  - {at: 10s, action: kill, selector: broker-1+broker-2, duration: 35s, mode: all}
expect: {kafka: [write_outage < 12s]}
x-view: result
x-must:
  - {side: write, blocker: failure-undetected}
