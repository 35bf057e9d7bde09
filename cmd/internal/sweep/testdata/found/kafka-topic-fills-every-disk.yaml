# Brokers that stay down because of their own full disks are a result, not an invalid run.
name: kafka-topic-fills-every-disk
duration: 10s
disk: {capacity: 4MB}
systems:
  kafka: {version: "3.9", coordination: kraft}
workload: {producerRate: 10, messageSize: 64KiB}
drain: {limit: 20s}
expect: {all: [failed_sends > 0]}
