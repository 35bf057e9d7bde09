name: graceful-consumer
title: Busy consumers are restarted
lesson: >-
  A poll loop finishes its records, and close() commits them. The second consumer is stopped while the rebalance for the first one waits for it.
duration: 40s
streams: [{name: t0, partitions: 2, backlog: {messages: 1200}, producers: [{rate: 5}], consumers: [{count: 2, process: 30ms, max.poll.records: 300}]}]
systems:
  automatic: {model: kafka, version: "4.1", broker: {offsets.topic.num.partitions: 3}}
  asynchronous: {like: automatic, consumer: {enable.auto.commit: false}}
  blocking: {like: automatic, consumer: {enable.auto.commit: false, sync.commits: true}}
  static: {like: automatic, consumer: {group.instance.id: pod}}
  consumer-protocol: {like: automatic, consumer: {group.protocol: consumer}}
operations: [{at: 4s, do: restart-client, selector: consumers, pause: 5s}]
expect:
  all:
    - {check: duplicates == 0, because: "everything that was processed is committed"}
    - {check: violations == 0, because: "and nothing else"}
