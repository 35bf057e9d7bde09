# yaml-language-server: $schema=./scenario.schema.json
name: poison-message
title: {en: "One message fails on every delivery", zh: "毒消息：一条消息每次投递都处理失败"}
lesson:
  en: >-
    A consumer that retries a poison message in place blocks everything behind it: a Kafka partition, a RocketMQ queue
    with orderly consumption, or a RabbitMQ queue with prefetch 1. The way out is to limit the attempts and set the
    message aside. RocketMQ's concurrent consumers do that by default, through the retry topic and the dead-letter
    queue. A quorum queue does it with a delivery limit, and drops the message unless it has a dead letter exchange. In
    Kafka, the application has to do it.
  zh: >-
    消费者原地重试毒消息时，会阻塞它后面的所有消息：Kafka 的分区、RocketMQ 顺序消费的队列、prefetch 为 1 的 RabbitMQ 队列都是如此。解决办法是限制重试次数，并把这条消息移走。RocketMQ 的并发消费默认通过重试 topic 和死信队列做到这一点；仲裁队列靠投递次数上限，但没有配置死信交换机时消息会被丢弃；Kafka 则要由应用自己实现。
teaches: [M20, R23, B11, K25, K75, R61, B52]
duration: 30s
drain: {quiet: 20s, limit: 30s}
streams:
  - name: orders
    messageSize: 256B
    producers: [{rate: 10}]
    consumers: [{process: 20ms, poison: [p0-100]}]      # the message that is sent after 10 s
systems:
  kafka: {version: "4.1", broker: {offsets.topic.num.partitions: 3}}
  kafka-3-retries: {like: kafka, consumer: {error.handler.max.retries: 3}}
  rocketmq: {version: "4.9"}
  rocketmq-orderly: {like: rocketmq, consumer: {orderly: true}}
  rabbitmq: {version: "3.13", nodes: 1, consumer: {prefetch: 1}}
  rabbitmq-limit: {like: rabbitmq, queue: {x-queue-type: quorum, x-delivery-limit: 3}}
expect:
  kafka:
    - check: skipped == 200
      because: {en: "the partition never gets past the poison message", zh: "分区始终无法越过这条毒消息"}
  kafka-3-retries:
    - check: skipped == 1
      because: {en: "the application skips the message after three retries", zh: "应用重试三次后跳过这条消息"}
  rocketmq:
    - check: skipped == 1
      because: {en: "the message waits in the retry topic, and the queue continues", zh: "这条消息在重试 topic 中等待，队列继续消费"}
  rocketmq-orderly:
    - check: skipped == 200
      because: {en: "an orderly consumer retries in place, by default for ever", zh: "顺序消费者原地重试，默认不限次数"}
  rabbitmq:
    - check: skipped == 200
      because: {en: "the requeued message returns to the head of the queue", zh: "重新入队的消息回到队头"}
  rabbitmq-limit:
    - check: lost == 1
      because: {en: "the queue drops the message at its delivery limit", zh: "达到投递次数上限后，队列丢弃这条消息"}
    - check: skipped == 0
      because: {en: "all other messages are consumed", zh: "其余消息都被消费"}
allowProblems: {kafka: [reads-unrecovered], rocketmq-orderly: [reads-unrecovered], rabbitmq: [reads-unrecovered]}
