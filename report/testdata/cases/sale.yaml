# For 30 s, 200 messages/s arrive for consumers that process 100. RocketMQ lags only because mqsim gives each consumer one thread.
# Kafka goes on reading one partition while the session of the crashed consumer lasts.
name: sale
duration: 120s
systems:
  kafka: {version: "4.1", brokers: 3, topic: {replication.factor: 3, min.insync.replicas: 2}, producer: {acks: all}}
  rocketmq: {version: "5.3", brokerGroups: 2, slaves: 1}
  rabbitmq: {version: "4.1", nodes: 3, queue: {x-queue-type: quorum}}
streams:
  - name: orders
    partitions: 2
    producers: [{rate: [{from: 0s, rate: 50}, {from: 20s, rate: 200}, {from: 50s, rate: 50}]}]
    consumers: [{count: 2, process: 20ms}]
faults:
  - {at: 25s, duration: 20s, action: client-crash, selector: consumer-0}
  - {at: 30s, duration: 30s, action: disk-slow, selector: primary, latency: 100ms}
x-view: report
x-must:
  - {system: kafka, side: read, kind: down, partitions: 1, rule: kafka.member-session, length: 40..50}
  - {system: kafka, text: "on 1 of 2 partitions): group g waits"}
  - {system: rocketmq, side: read, kind: lagging, rule: backlog.group-capacity}
  - {system: rocketmq, event: scene, text: "consumeThreadMin=1 (mqsim's default; RocketMQ's is 20)"}
  - {system: rabbitmq, side: read, rule: backlog.group-capacity}
  - {system: rabbitmq, metric: peak_lag, value: 3000..4500}
x-must-not:
  - {harm: lost}
  - {side: write, kind: down}
