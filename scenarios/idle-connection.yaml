# yaml-language-server: $schema=./scenario.schema.json
name: idle-connection
title: {en: "A load balancer drops idle connections", zh: "负载均衡器丢弃空闲连接"}
lesson:
  en: >-
    Load balancers and NAT gateways forget a connection that carries no traffic for some minutes, and many tell neither
    end. The first send after a quiet period then goes nowhere. A Kafka producer waits for request.timeout.ms before it
    reconnects. A RabbitMQ client without heartbeats waits until TCP gives up, after about 15 minutes. Keep
    connections.max.idle.ms or the heartbeat interval below the idle timeout.
  zh: >-
    负载均衡器和 NAT 网关会清除几分钟没有流量的连接，而且往往不通知任何一端。于是空闲之后的第一次发送就石沉大海：Kafka 生产者要等到 request.timeout.ms 才重连；没有心跳的 RabbitMQ 客户端要等到 TCP 放弃，约 15 分钟。应让 connections.max.idle.ms 或心跳间隔小于空闲超时。
teaches: [B33]
duration: 150s
drain: {quiet: 30s}
streams:
  - name: orders
    messageSize: 256B
    producers: [{idleTimeout: 60s, rate: [{from: 0s, rate: 5}, {from: 10s, rate: 0}, {from: 100s, rate: 5}]}]
    consumers: [{count: 1}]
systems:
  # A periodic metadata refresh could use the connection during the pause.
  kafka: {version: "4.1", broker: {offsets.topic.num.partitions: 3}, producer: {metadata.max.age.ms: 86400000}}
  kafka-max-idle: {like: kafka, producer: {connections.max.idle.ms: 45000}}
  rabbitmq-no-heartbeat: {model: rabbitmq, version: "4.2", nodes: 1, broker: {heartbeat: 0}}
  rabbitmq: {like: rabbitmq-no-heartbeat, broker: {heartbeat: 60}}
expect:
  kafka:
    - check: write_outage in 29s..35s
      because: {en: "the producer waits for request.timeout.ms", zh: "生产者要等到 request.timeout.ms"}
  kafka-max-idle:
    - check: write_outage == 0s
      because: {en: "the producer closes the connection first", zh: "生产者先主动关闭了连接"}
  rabbitmq-no-heartbeat:
    - check: write_outage > 45s
      because: {en: "nothing tells the client that the connection is gone", zh: "客户端无从得知连接已经失效"}
  rabbitmq:
    - check: write_outage == 0s
      because: {en: "a heartbeat every 30 s keeps the connection in use", zh: "每 30 秒一次的心跳让连接保持活跃"}
allowProblems: {rabbitmq-no-heartbeat: [writes-unrecovered, failed-without-fault]}
