# Seconds of normal delivery lie between two stalls, and a healthy consumer is evicted.
name: deliveries-split-downtime
duration: 80s
workload: {producerRate: 20}
systems: {kafka: {version: "2.8", coordination: zookeeper, producer: {acks: 1}}}
faults: [{at: 15s, duration: 40s, action: partition, selector: primary}]
x-race:
  - {side: read, kind: down}
x-must:
  - {side: read, kind: down, entry: resumed, from: 14..16, length: 40..50}
x-verbose:
  - {side: read, kind: down, from: 55.., length: ..4}
