name: retention-fills-the-disk
duration: 20s
drain: {quiet: 5s, limit: 10s}
disk: {capacity: 64MiB}
systems:
  kafka: {version: "0.11.0.0", broker: {log.retention.bytes: 67108864}}
workload: {producerRate: 16, messageSize: 512KiB}
x-view: result
x-must:
  - {side: write, rule: [kafka.retention-too-large, kafka.topic-fills-disk], setting: topic.retention.bytes, names: 64}
  - {side: write, rule: kafka.retention-too-large, setting: topic.retention.bytes=67108864}
