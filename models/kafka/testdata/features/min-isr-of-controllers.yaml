name: min-isr-of-controllers
title: Whose min.insync.replicas counts with eligible leader replicas
lesson: >-
  It is one value of the cluster then, which the controllers take from their own settings. The section broker holds for them too.
duration: 40s
workload: {producersPerTopic: 1, producerRate: 100, messageSize: 256B}
systems:
  in-all-files: {model: kafka, version: "4.1", controllers: 3, broker: {min.insync.replicas: 2}, producer: {acks: all}}
  in-brokers-files: {like: in-all-files, hosts: {controller-1: {min.insync.replicas: 1}}}
  in-controllers-files: {like: in-all-files, broker: {min.insync.replicas: 1}, hosts: {controller-1: {min.insync.replicas: 2}}}
  of-the-topic: {like: in-brokers-files, topic: {min.insync.replicas: 2}}
  controllers-are-brokers: {like: in-all-files, controllers: combined}
faults:
  - {name: two, at: 10s, action: kill, selector: broker-2+broker-3, duration: 25s}
expect:
  in-all-files: [writes_stopped >= 25s]
  in-brokers-files: [writes_stopped <= 12s]
  in-controllers-files: [writes_stopped >= 25s]
  of-the-topic: [writes_stopped >= 25s]
  controllers-are-brokers: [writes_stopped >= 25s]
