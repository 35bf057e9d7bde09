# The lag timer explains only the first part of the wait.
name: stalled-controller-confirms-no-isr-change
duration: 100s
systems:
  kafka: {version: "3.6", coordination: zookeeper, topic: {min.insync.replicas: 2}, producer: {acks: all}}
streams:
  - {name: pay, partitions: 3, producers: [{count: 2, rate: 90, keys: 30}], consumers: [{count: 2}]}
faults:
  - {at: 15s, duration: 55s, action: disk-stall, selector: broker-3}
x-race:
  - {side: write, rule: kafka.slow-follower-leaving}
x-must:
  - {side: write, kind: down, rule: kafka.slow-follower-leaving, host: broker-3, for: 10..25}
  - {event: in-sync, host: broker-3, at: 70..71, text: "joins the ISR"}
