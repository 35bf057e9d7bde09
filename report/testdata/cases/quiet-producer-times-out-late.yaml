# The sixth send after the pause is the last that wakes the network thread, 20 s after the first. It then sleeps for 30 s.
# Real writes stopped for 50.1 s. A refresh of the metadata can wake it earlier.
name: quiet-producer-times-out-late
duration: 70s
drain: {quiet: 20s}
streams:
  - {name: t, messageSize: 100B, producers: [{count: 1, rate: 0.25}], consumers: [{start: drain}]}
systems:
  kafka:
    version: "4.4"
    controllers: 1
    broker: {offsets.topic.num.partitions: 3}
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
faults:
  - {at: 6s, duration: 62s, action: pause, selector: broker-1}
x-race:
  - {outage: write, length: 45..}
x-must:
  - {outage: write, length: 50..51}
  - {side: write, rule: kafka.request-to-former-leader, host: broker-1}
