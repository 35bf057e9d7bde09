# A consumer's last metadata lists only the broker that then stops for good.
name: kafka-consumer-knows-only-dead-brokers
seed: 1282
duration: 30s
drain: {quiet: 320s}
systems:
  kafka:
    version: "1.1.1"
    brokers: 2
    coordination: zookeeper
    zookeepers: 1
    controller: broker-2
    topic: {replication.factor: 2}
streams:
  - name: t0
    producers:
      - {rate: 25}
    consumers:
      - {process: 60ms}
faults:
  - {name: f1, at: 28s, action: stop, selector: primary, permanent: true, optional: true}
  - {name: f2, at: 16s, duration: 1s, action: kill, selector: primary, optional: true}
expect: {all: [skipped > 0]}
