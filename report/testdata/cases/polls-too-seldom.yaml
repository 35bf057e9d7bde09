# Two partitions of one consumer, whose application takes 15 s for a batch and may take 10 s.
name: polls-too-seldom
seed: 2
duration: 45s
streams:
  - name: t0
    partitions: 2
    messageSize: 256B
    producers: [{count: 1, rate: 50, route: each}]
    consumers: [{group: g, process: 30ms, max.poll.interval.ms: 10000, max.poll.records: 500}]
    backlog: {messages: 1000}
systems: {kafka: {version: "4.1"}}
x-view: result
x-must:
  - {side: read, rule: kafka.poll-interval, host: consumer-0, setting: consumer.max.poll.interval.ms=10000}
x-must-not:
  - {unexplained: true}
