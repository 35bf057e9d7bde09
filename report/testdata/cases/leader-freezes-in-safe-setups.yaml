# Each cluster elects a new leader within seconds, but the clients stay with the frozen one. Only RocketMQ's leave it before it resumes.
name: leader-freezes-in-safe-setups
duration: 90s
workload: {producerRate: 50}
systems:
  kafka: {version: "4.1", brokers: 3, topic: {replication.factor: 3, min.insync.replicas: 2}, producer: {acks: all}}
  rocketmq: {version: "5.3", mode: dledger, slaves: 2}
  rabbitmq: {version: "4.1", nodes: 3, queue: {x-queue-type: quorum}}
faults:
  - {at: 15s, duration: 30s, action: pause, selector: primary}
x-view: report
x-must:
  - {system: kafka, side: write, kind: down, length: 29..32, rule: kafka.request-to-former-leader, setting: producer.request.timeout.ms=30000}
  - {system: rocketmq, side: write, kind: down, rule: rocketmq.route-to-former-master}
  - {system: rabbitmq, side: write, kind: down, length: 29..32, rule: rabbitmq.connected-to-paused}
  - {text: 50/s 0/s}
x-must-not:
  - {harm: lost}
