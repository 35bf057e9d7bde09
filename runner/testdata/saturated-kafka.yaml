# About 640 MB/s, limited by the brokers' links. docs/reference/resources.md has its cost.
name: saturated-kafka
duration: 3s
warmup: 400ms
drain: {quiet: 5s}
hardware: nvme
cpu: {cores: 8, memory: 64GB}
disk: {bandwidth: 400MB}
network: {bandwidth: 5500Mbit}
systems:
  kafka:
    version: "2.6"
    disks: 2
    broker: {num.replica.fetchers: 8, message.max.bytes: 10485760, replica.fetch.max.bytes: 10485760}
    topic: {min.insync.replicas: 2}
    producer: {acks: all, linger.ms: 10, batch.size: 1048576}
streams:
  - {name: t, messageSize: 1KiB, partitions: 100, producers: [{count: 4, rate: max, maxInFlight: 30000}], consumers: [{count: 4}]}
