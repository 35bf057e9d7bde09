name: coordinator-gone
title: A group without a coordinator
lesson: >-
  The only replica of the group's offsets dies with its broker. Since 2.5 (KAFKA-8421) poll() goes on with the partitions that keep their
  leader epoch, but looks for the coordinator for as long as it may last (here 1 s) before it returns what it has; one whose leader has changed is not read, as its position is validated only with a coordinator (KIP-320). In
  a cluster with ZooKeeper the epoch changes with every change of the ISR by the controller. Before 2.5 poll() returns nothing.
duration: 40s
slo: 1500ms                            # so that reading once in a poll() is no outage
streams:
  - name: t0
    partitions: 3                      # one led by each broker
    messageSize: 256B
    producers: [{count: 1, rate: 150, route: each, maxInFlight: 5000}]
    consumers: [{group: g}]
systems:
  kraft-3.9:
    model: kafka
    version: "3.9"
    coordination: kraft
    broker: {offsets.topic.replication.factor: 1}
    producer: {acks: all}
  zookeeper-2.8: {like: kraft-3.9, version: "2.8", coordination: zookeeper, broker: {zookeeper.session.timeout.ms: 6000}}
  one-copy-2.8: {like: zookeeper-2.8, topic: {replication.factor: 1}}
  one-copy-2.4: {like: one-copy-2.8, version: "2.4"}
faults:
  - {name: crash, at: 5s..6s, duration: 40s, action: kill, selector: group-coordinator(g)}
expect:
  all:
    - {check: violations == 0, because: "everything is read when the coordinator is back"}
  kraft-3.9:
    - {check: reads_stopped < 1.25 * writes_stopped, because: "once the dead broker is fenced, two partitions are read on, once in a poll()"}
    - {check: read_outage in 34s..45s, because: "the third has another leader 7 s to 9 s after the crash, and is not read until the coordinator is back"}
  zookeeper-2.8:
    - {check: reads_stopped in 34s..45s, because: "writes resume with the removal of the dead broker, 4 s to 8 s after the crash, but no partition keeps its epoch"}
  one-copy-2.8:
    - {check: reads_stopped < 2s, because: "nothing changes for the partitions of the other brokers, but that"}
  one-copy-2.4:
    - {check: reads_stopped in 25s..32s, during: crash, because: "brokers name the dead one until they know better; then there is nobody to find"}
