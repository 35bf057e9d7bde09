# A paused member still has records that retention deleted before the other member could read them.
name: kafka-paused-member-outlasts-retention
seed: 1100
duration: 28s
drain: {quiet: 320s}
systems:
  kafka:
    version: "2.8"
    brokers: 3
    coordination: zookeeper
    zookeepers: 1
    broker: {log.retention.check.interval.ms: 2000}
streams:
  - name: t0
    topic: {retention.ms: 5000, segment.ms: 2000}
    producers:
      - {rate: 2}
    consumers:
      - {count: 2, auto.offset.reset: earliest}
faults:
  - {name: f1, at: 8s, duration: 19s, action: pause, selector: consumer-0, optional: true}
