name: reassign
title: A partition moves to other brokers
lesson: >-
  The new replicas are added first and join the ISR; only then leadership moves and the old ones are deleted. Nothing is lost, and
  writers notice the move of the leader. Before 2.4 a second order is refused while the first is under way.
duration: 60s
workload: {producersPerTopic: 2, producerRate: 200, messageSize: 1KiB}
systems:
  v3.9: &base
    model: kafka
    version: "3.9"
    coordination: zookeeper
    brokers: 6
    controller: broker-6
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  v2.4: {like: v3.9, version: "2.4", producer: {acks: all, enable.idempotence: true}}
  v0.10: {like: v3.9, version: "0.10", producer: {acks: all, retries: 10}}
  controller-dies: {like: v3.9}
faults:
  - {name: controller, systems: [controller-dies], when: {event: reassignment-started, delay: 4ms}, action: kill, selector: broker-6, duration: 20s}
operations:
  - {name: move, at: 10s, do: reassign, partition: t0-0, to: [broker-4, broker-5, broker-2]}
  - {name: again, systems: [v0.10], when: {event: reassignment-started, delay: 1ms}, do: reassign, partition: t0-0, to: [broker-1, broker-2, broker-3], must: fail}
expect:
  all:
    - {check: lost == 0, because: "the old replicas are deleted when all new ones are in sync"}
    - {check: elections == 1, because: "the old leader is not among the new replicas"}
    - {check: writes_stopped < 2s, because: "E + C"}
    - {check: skipped == 0, because: nothing is cut}
  v3.9:
    - {check: duplicates == 0, because: the producer is idempotent}
