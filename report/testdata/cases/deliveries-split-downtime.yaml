# Seconds of normal delivery lie between two stalls, and a healthy consumer is evicted.
name: deliveries-split-downtime
duration: 80s
seed: 18
workload: {producerRate: 20}
systems: {kafka: {version: "2.8", coordination: zookeeper, producer: {acks: 1}}}
faults: [{at: 15s, duration: 40s, action: partition, selector: primary}]
x-says:
  - "reads resume after 43.6 s"
x-details:
  - "reads resume after 3.0 s"
