name: reassign-kraft
title: A partition moves to other brokers, KRaft
lesson: >-
  The reassignment is a state of the partition: the change that brings the last new replica into the ISR takes the old ones out, moves
  leadership and ends it, in one record. Whether the controller dies in between makes no difference.
duration: 50s
workload: {producersPerTopic: 2, producerRate: 200, messageSize: 1KiB}
systems:
  v3.9:
    model: kafka
    version: "3.9"
    coordination: kraft
    brokers: 6
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  v4.1: {like: v3.9, version: "4.1"}
  controller-dies: {like: v3.9}
faults:
  - {name: controller, systems: [controller-dies], when: {event: reassignment-started, delay: 4ms}, action: kill, selector: controller, duration: 20s}
operations:
  - {name: move, at: 10s, do: reassign, partition: t0-0, to: [broker-4, broker-5, broker-2]}
expect:
  all:
    - {check: lost == 0, because: "the old replicas are deleted when all new ones are in sync"}
    - {check: elections == 1, because: "the old leader is not among the new replicas"}
    - {check: skipped == 0, because: nothing is cut}
    - {check: duplicates == 0, because: the producer is idempotent}
  v3.9:
    - {check: writes_stopped < 2s, because: "E + C"}
  v4.1:
    - {check: writes_stopped < 2s, because: "E + C"}
  controller-dies:
    - {check: writes_stopped < 8s, because: "at the worst the quorum elects first: 2 to 4 s, then E + C"}
