# Kafka loses what its followers lack, a round trip of 1 s. The delay alone fails no send of RabbitMQ, and loses nothing.
name: lag-then-crash
duration: 100s
workload: {producerRate: 50}
systems:
  kafka: {version: "3.9", coordination: kraft, brokers: 3, topic: {replication.factor: 3}, producer: {acks: 1}}
  rocketmq: {version: "4.9", slaves: 1, broker: {brokerRole: ASYNC_MASTER}}
  rabbitmq: {version: "3.13", nodes: 3, queue: {x-queue-type: quorum}}
faults:
  - {at: 10s, duration: 20s, action: delay, selector: primary, port: replication, latency: 500ms}
  - {at: 25s, duration: 30s, action: kill, selector: primary}
x-view: report
x-must:
  - {system: kafka, harm: lost, count: 25..100, rule: [kafka.leader-alone, harm.slow-link]}
  - {system: rocketmq, side: write, kind: down, rule: rocketmq.no-failover, length: 30..40}
  - {system: rabbitmq, side: write, kind: degraded, rule: common.latency}
  - {system: rabbitmq, harm: unknown, rule: [common.latency, harm.crashed]}
x-must-not:
  - {system: rocketmq, harm: lost}
  - {system: rabbitmq, harm: lost}
