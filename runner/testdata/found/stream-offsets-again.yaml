# A power loss of all members takes the end of a stream: its offsets are given out again, and the consumer goes on behind the last one
# that it knows (rabbit_stream_queue:stream_entries).
name: stream-offsets-again
seed: 1
duration: 57s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 1KiB, producersPerTopic: 1, producerRate: 10, consumersPerTopic: 1}
systems:
  rabbitmq: {version: "4.0", nodes: 5, queue: {x-queue-type: stream}, consumer: {prefetch: 100}}
faults:
  - {name: dark, at: 3s, duration: 1s, action: power-loss, selector: n1+n2+n3+n4+n5}
x-found:
  rabbitmq: ["skipped allowed x-queue-type: stream", "inconsistent-offset allowed x-queue-type: stream", "given up ShutdownSignalException"]
expect:
  all: [skipped > 0, violations == 0]
