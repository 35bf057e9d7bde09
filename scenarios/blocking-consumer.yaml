# yaml-language-server: $schema=./scenario.schema.json
name: blocking-consumer
title: {en: "A consumer sends no heartbeats while it works", zh: "消费者在处理消息期间不发送心跳"}
lesson:
  en: >-
    Clients such as pika's BlockingConnection run the application's callback on the thread that also sends heartbeats.
    If a message takes much longer than the heartbeat timeout, the node closes the connection and requeues the message.
    The consumer finishes the work, cannot acknowledge it, reconnects and receives the same message again. Process long
    jobs on a separate thread.
  zh: >-
    pika 的 BlockingConnection 这类客户端，在发送心跳的同一个线程上执行应用的回调。如果处理一条消息的时间远超心跳超时，节点就会关闭连接并把消息重新入队。消费者做完了工作却无法确认，重连后又收到同一条消息。耗时长的任务应放到单独的线程中处理。
teaches: [B33, M03]
duration: 4m
drain: {quiet: 60s, limit: 60s}
streams:
  - name: jobs
    producers: [{rate: 0.02}]
    consumers: [{process: 40s, prefetch: 1, heartbeat: 10}]
systems:
  rabbitmq-blocking: {model: rabbitmq, version: "4.2", nodes: 1, consumer: {blocking: true}}
  rabbitmq-threaded: {like: rabbitmq-blocking, consumer: {blocking: false}}
expect:
  rabbitmq-blocking:
    - check: duplicates >= 4
      because: {en: "the first job is processed again and again", zh: "第一个任务被反复处理"}
  rabbitmq-threaded:
    - check: duplicates == 0
      because: {en: "heartbeats continue while a job runs", zh: "任务执行期间心跳不中断"}
allowProblems: {rabbitmq-blocking: [reads-unrecovered, waiting]}
