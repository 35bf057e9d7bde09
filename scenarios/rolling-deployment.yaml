# yaml-language-server: $schema=./scenario.schema.json
name: rolling-deployment
title: {en: "Consumers are redeployed one at a time", zh: "消费者滚动发布"}
lesson:
  en: >-
    Each restart of a consumer causes two rebalances. With the eager protocol, every member gives up all of its
    partitions and waits until the slowest member has finished its current poll, so the whole group stops. With
    cooperative rebalancing, only the partitions that move are interrupted. A static member (group.instance.id) that
    returns within its session timeout causes no rebalance at all, and only its own partitions wait while it is down.
  zh: >-
    每重启一个消费者都会引起两次再均衡。使用 eager 协议时，所有成员都要交出全部分区，并等待最慢的成员处理完当前这批消息，因此整个组都会停止消费。使用协作式再均衡时，只有需要迁移的分区会中断。静态成员（group.instance.id）只要在会话超时之前回来，就完全不会引起再均衡，只有它自己的分区在停机期间等待。
teaches: [K15, K30, K90]
duration: 70s
streams:
  - name: orders
    partitions: 6
    messageSize: 256B
    producers: [{rate: 30, route: each}]
    consumers: [{count: 3, process: 10ms}]
  - name: reports                      # a member of the same group that needs 8 s for each message
    producers: [{rate: 0.12}]
    consumers: [{process: 8s, max.poll.records: 1}]
systems:
  kafka-eager: {model: kafka, version: "4.1", broker: {offsets.topic.num.partitions: 3}}
  kafka-cooperative: {like: kafka-eager, consumer: {partition.assignment.strategy: cooperative-sticky}}
  kafka-static: {like: kafka-eager, consumer: {group.instance.id: pod}}
operations:
  - {name: deploy, at: 10s, do: restart-client, selector: consumer-0+consumer-1+consumer-2, took: 3s, pause: 15s}
expect:
  kafka-eager:
    - check: reads_stopped of orders > 3s
      because: {en: "all members stop until the slow one rejoins", zh: "所有成员都要停下来等最慢的成员重新加入"}
  kafka-cooperative:
    - check: reads_stopped of orders < 1s
      because: {en: "the other members keep their partitions", zh: "其他成员保留自己的分区"}
  kafka-static:
    - check: reads_stopped of orders < 1s
      because: {en: "there is no rebalance", zh: "不会发生再均衡"}
    - check: read_outage of orders < 5s
      because: {en: "a partition waits only while its consumer is down", zh: "分区只在它的消费者停机期间等待"}
