# yaml-language-server: $schema=./scenario.schema.json
name: peak-shaving
title: {en: "A queue absorbs a burst and a consumer outage", zh: "削峰与解耦：队列如何承接突发流量和消费者宕机"}
lesson:
  en: >-
    A queue separates the producer's pace from the consumer's. During a burst of five times what the consumer can process,
    every send is still acknowledged at once, and the excess becomes a backlog. The same holds while the consumer is down.
    The cost is end-to-end latency: messages wait until the consumer has worked off the backlog.
  zh: >-
    队列把生产速度和消费速度分开。突发流量达到消费能力的 5 倍时，每次发送仍然立即得到确认，多出来的消息形成积压；消费者宕机期间也是如此。代价是端到端延迟：消息要等消费者处理完积压。
teaches: [M11, M12, M13, M14, M22, M49, M40]
seed: 1
duration: 30s
drain: {quiet: 10s}
streams:
  - name: orders
    messageSize: 256B
    producers: [{rate: 50}]
    consumers: [{process: 10ms, prefetch: 10}]
systems:
  steady: {model: rabbitmq, version: "4.2", nodes: 1, producer: {confirms: true}}
  burst:
    like: steady
    streams:
      - name: orders
        messageSize: 256B
        producers: [{rate: [{from: 0s, rate: 50}, {from: 5s, rate: 500}, {from: 8s, rate: 10}]}]
        consumers: [{process: 10ms, prefetch: 10}]
  consumer-down: {like: steady}
withoutFaults: [steady, burst]
faults:
  - {name: crash, at: 5s, duration: 10s, action: client-crash, selector: consumer-0, systems: [consumer-down]}
expect:
  all: [lost == 0, write_outage == 0s, p99 < 100ms]
  steady:
    - check: e2e_max < 100ms
      because: {en: "the consumer keeps up, so nothing waits", zh: "消费者跟得上，消息不用排队"}
  burst:
    - check: e2e_max in 11s..14s
      because: {en: "1,200 messages pile up, and the consumer processes 100 a second", zh: "积压 1200 条，消费者每秒处理 100 条"}
  consumer-down:
    - check: e2e_max in 9s..12s
      because: {en: "messages wait in the queue until the consumer is back", zh: "消息在队列里等到消费者恢复"}
