# A repeated fault whose selector chooses another host is told for each host.
name: repeated-fault-moves
duration: 120s
workload: {partitionsPerTopic: 3, producersPerTopic: 2, producerRate: 90, consumersPerTopic: 2}
systems:
  kafka: {version: "2.4", topic: {min.insync.replicas: 2}, producer: {acks: 1}}
faults:
  - {at: 15s, every: 30s, times: 3, duration: 10s, action: pause, selector: leader(t0-0)}
x-must:
  - {event: fault, host: broker-2, at: 45}
x-must-not:
  - {event: fault, text: "the first of"}
