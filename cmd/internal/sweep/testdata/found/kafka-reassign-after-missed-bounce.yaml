# A reassignment tells the restarted broker of its replica, but its empty metadata cache does not list the leader.
name: kafka-reassign-after-missed-bounce
seed: 8103243
duration: 16s
drain: {quiet: 40s}
zones: [a, b, c]
systems:
  kafka:
    version: "2.0.1"
    brokers: 3
    coordination: zookeeper
    zookeepers: 3
streams:
  - name: t0
    producers:
      - {rate: 3}
faults:
  - {name: f1, at: 8s, duration: 1s, action: kill, selector: zone(b), optional: true}
  - {name: f2, at: 12s, duration: 3s, action: pause, selector: controller, optional: true}
operations:
  - {at: 13800ms, do: reassign, partition: t0-0, to: [1, 3, 2]}
