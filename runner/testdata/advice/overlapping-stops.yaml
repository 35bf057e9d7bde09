name: overlapping-stops
duration: 30s
systems: {kafka: {version: "3.9", coordination: kraft, controllers: 3, topic: {min.insync.replicas: 2}}}
workload: {producerRate: 10}
faults:
  - {at: 5s, duration: 10s, action: stop, selector: broker-2}
  - {at: 10s, duration: 5s, action: stop, selector: broker-3}
