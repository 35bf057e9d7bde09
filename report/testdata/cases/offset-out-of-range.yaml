name: offset-out-of-range
duration: 45s
systems:
  kafka:
    version: "3.9"
    coordination: zookeeper
    broker: {log.retention.check.interval.ms: 1000}
    topic: {retention.ms: 5000, segment.ms: 1000}
    consumer: {auto.offset.reset: latest}
workload: {producerRate: 10}
faults:
  - {at: 2s, duration: 38s, action: pause, selector: consumers}
x-view: result
x-must:
  - {harm: lost, rule: kafka.jumped-after-retention, setting: topic.retention.ms=5000}
