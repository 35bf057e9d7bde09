name: metadata-log-damaged
title: The metadata log of a running broker, then of the active controller, is cut on the disk
seed: 1
duration: 40s
workload: {producersPerTopic: 2, producerRate: 60, messageSize: 256B}
systems:
  broker: {model: kafka, version: "3.9", coordination: kraft, topic: {min.insync.replicas: 2}}
  controller: {like: broker}
faults:
  - {at: 5s, action: disk-corrupt, selector: replica, what: truncate, path: "__cluster_metadata-0/*.log", offset: 10, systems: [broker]}
  - {at: 5s, action: disk-corrupt, selector: controller, what: truncate, path: "__cluster_metadata-0/*.log", offset: 10, systems: [controller]}
expect:
  all: [lost == 0]
  broker: [{check: writes_stopped in 7s..11s, because: "its process dies at the next record and is fenced, and the ISR goes on without it"}]
  controller: [{check: writes_stopped < 1s, because: another controller takes over}]
