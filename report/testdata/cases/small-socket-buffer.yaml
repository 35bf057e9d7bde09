# 64 KiB in a round trip of 100 ms are 40 of the 80 messages a second.
name: small-socket-buffer
duration: 8s
network: {latency: 50ms}
systems:
  kafka: {version: "4.1", topic: {replication.factor: 1}, producer: {batch.size: 1000000, send.buffer.bytes: 65536}}
workload: {producerRate: 80, messageSize: 16KiB}
x-view: result
x-must:
  - {side: write, rule: common.socket-buffer, host: [producer-0, broker-1]}
