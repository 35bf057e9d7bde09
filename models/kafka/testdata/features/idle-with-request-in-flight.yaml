# Selector.maybeCloseOldestConnection closes a silent connection even if requests are in flight.
name: idle-with-request-in-flight
duration: 50s
systems:
  default: {model: kafka, version: "3.9", coordination: kraft, topic: {replication.factor: 3}}
  idle-5s: {like: default, producer: {connections.max.idle.ms: 5000}, consumer: {connections.max.idle.ms: 5000}}
  idle-1s: {like: default, producer: {connections.max.idle.ms: 1000}, consumer: {connections.max.idle.ms: 1000}}
workload: {producerRate: 5}
faults:
  - {at: 10s, duration: 35s, action: pause, selector: primary}
expect:
  all: [lost == 0]
  default: [{check: write_outage in 29s..32s, because: request.timeout.ms}]
  idle-5s: [{check: write_outage in 7s..18s, because: the election and about one idle period}]
  idle-1s: [write_outage in 7s..13s]
